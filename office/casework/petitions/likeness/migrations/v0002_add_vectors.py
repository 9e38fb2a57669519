"""Add vectors."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "petition_vector",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("petition", sa.Integer(), nullable=False),
        sa.Column("model", sa.Text(), nullable=False),
        sa.Column("paired", sa.Boolean(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("place", sa.Text(), nullable=False),
        sa.Column("vector", sa.LargeBinary(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_petition_vector")),
        sa.UniqueConstraint("petition", name=op.f("uq_petition_vector_petition")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_petition_vector_model"), "petition_vector", ["model"], unique=False)
