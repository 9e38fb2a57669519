"""Keep unclear sentences, and note the texts that an earlier reader has read."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "library_unclear_sentences",
        sa.Column("act", sa.Text(), nullable=False),
        sa.Column("sentences", sa.JSON(), nullable=False),
        sa.PrimaryKeyConstraint("act", name=op.f("pk_library_unclear_sentences")),
    )
    op.create_table(
        "library_to_reread",
        sa.Column("act", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("act", name=op.f("pk_library_to_reread")),
    )
    op.execute(
        "INSERT INTO library_to_reread (act) "
        "SELECT DISTINCT act FROM library_passage WHERE substr(act, 1, 1) = 'n' AND text <> ''"
    )
