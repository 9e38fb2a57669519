"""Add the directory."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "exchange_organ",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("code", sa.Text(), nullable=False),
        sa.Column("former_code", sa.Text(), nullable=False),
        sa.Column("successor_code", sa.Text(), nullable=False),
        sa.Column("also", sa.Text(), nullable=False),
        sa.Column("first_day", sa.Date(), nullable=True),
        sa.Column("last_day", sa.Date(), nullable=True),
        sa.Column("name_order", sa.Text(), nullable=False),
        sa.Column("words", sa.Text(), nullable=False),
        sa.Column("identity", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_exchange_organ")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_exchange_organ_identity"), "exchange_organ", ["identity"], unique=False
    )
