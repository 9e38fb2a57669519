"""Note the plans of sittings."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "edition_sitting_plan",
        sa.Column("choice", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("starts", sa.Text(), nullable=False),
        sa.Column("ends", sa.Text(), nullable=False),
        sa.Column("place", sa.Text(), nullable=False),
        sa.Column("title", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("choice", name=op.f("pk_edition_sitting_plan")),
    )
