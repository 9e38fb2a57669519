"""Add surveys."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "proceedings_survey",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("topic", sa.Text(), nullable=False),
        sa.Column("hosts", sa.Text(), nullable=False),
        sa.Column("members", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_proceedings_survey")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_proceedings_survey_session"), "proceedings_survey", ["session"], unique=False
    )
