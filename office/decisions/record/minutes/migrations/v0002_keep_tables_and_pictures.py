"""Keep tables and pictures."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("minutes_edit", sa.Column("runs", sa.JSON(), server_default="[]", nullable=False))
    op.add_column("minutes_edit", sa.Column("inset", sa.JSON(), nullable=True))
