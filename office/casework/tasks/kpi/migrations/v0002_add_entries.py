"""Add entries."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "kpi_entry",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("measure", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("title", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_kpi_entry")),
        sqlite_autoincrement=True,
    )
