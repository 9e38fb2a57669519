"""Name the owners of keys."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("api_key", sa.Column("owner", sa.Text(), nullable=True))
    op.add_column("api_key", sa.Column("owner_unit", sa.Integer(), nullable=True))
