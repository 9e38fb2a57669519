"""Add wall displays."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "wall_display",
        sa.Column("display", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("display", name=op.f("pk_wall_display")),
    )
