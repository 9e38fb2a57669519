"""Add personal links."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("task_link", sa.Column("person", sa.Text(), nullable=False, server_default=""))
