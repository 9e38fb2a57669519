"""Keep which totals a commune shares with its province."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "sharing_consent",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("superior", sa.Text(), nullable=False),
        sa.Column("totals", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_sharing_consent")),
        sqlite_autoincrement=True,
    )
