"""Keep what the voters are asked back."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "petition_question",
        sa.Column("petition", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("question", sa.Text(), nullable=False),
        sa.Column("reply", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("petition", name=op.f("pk_petition_question")),
    )
