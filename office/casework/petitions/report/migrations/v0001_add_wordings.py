"""Add wordings."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "petition_report",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("round", sa.Text(), nullable=False),
        sa.Column("opening", sa.Text(), nullable=False),
        sa.Column("assessment", sa.Text(), nullable=False),
        sa.Column("proposals", sa.Text(), nullable=False),
        sa.Column("recipients", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_petition_report")),
        sa.UniqueConstraint("round", name=op.f("uq_petition_report_round")),
        sqlite_autoincrement=True,
    )
