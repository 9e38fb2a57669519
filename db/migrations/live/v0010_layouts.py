"""What a clerk has said about a table's columns is kept for the next import."""

import sqlalchemy as sa
from alembic import op

revision = "0010_layouts"
down_revision = "0009_corrected"


def upgrade() -> None:
    op.create_table(
        "office_layout",
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("signature", sa.Text(), nullable=False),
        sa.Column("layout", sa.Text(), nullable=False),
        sa.Column("used_at", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("kind", "signature", name="pk_office_layout"),
    )
