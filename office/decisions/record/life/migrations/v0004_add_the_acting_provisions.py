"""Add the provisions with which an act changes another."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column(
        "resolution_link", sa.Column("origins", sa.Text(), server_default="", nullable=False)
    )
