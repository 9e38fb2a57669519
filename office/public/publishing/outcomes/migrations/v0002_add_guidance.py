"""Add guidance."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "resolution_guidance",
        sa.Column("resolution", sa.Text(), nullable=False),
        sa.Column("papers", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("resolution", name=op.f("pk_resolution_guidance")),
    )
