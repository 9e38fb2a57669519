"""Keep files."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "file_chunk",
        sa.Column("key", sa.Text(), nullable=False),
        sa.Column("position", sa.Integer(), nullable=False),
        sa.Column("written_at", sa.BigInteger(), nullable=False),
        sa.Column("content", sa.LargeBinary(), nullable=False),
        sa.PrimaryKeyConstraint("key", "position", name=op.f("pk_file_chunk")),
    )
