"""Add public texts."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "public_text",
        sa.Column("path", sa.Text(), nullable=False),
        sa.Column("source", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("path", "source", name=op.f("pk_public_text")),
    )
