"""Note the stored texts, whose periods are to be read again."""

from alembic import op


def upgrade() -> None:
    op.execute(
        "INSERT INTO library_to_reread (act) "
        "SELECT DISTINCT act FROM library_passage WHERE substr(act, 1, 1) = 'n' AND text <> '' "
        "AND act NOT IN (SELECT act FROM library_to_reread)"
    )
