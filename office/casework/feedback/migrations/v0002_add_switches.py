"""Add switches."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "feedback_switch",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("takes_reports", sa.Boolean(), nullable=False),
        sa.Column("hotline", sa.Text(), nullable=False),
        sa.Column("text_number", sa.Text(), nullable=False),
        sa.Column("screening_hours", sa.Integer(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_feedback_switch")),
        sqlite_autoincrement=True,
    )
