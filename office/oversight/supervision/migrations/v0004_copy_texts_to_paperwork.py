"""Copy the texts that people wrote of a supervision's papers to `paperwork_text`."""

from alembic import op

depends_on = ["paperwork/0001_keep_the_words_of_papers"]


def upgrade() -> None:
    op.execute(
        "INSERT INTO paperwork_text (subject, text)"
        " SELECT 'supervision:' || CAST(supervision AS TEXT) || ':' || kind, text"
        " FROM supervision_paper WHERE text <> '' ORDER BY id"
    )
