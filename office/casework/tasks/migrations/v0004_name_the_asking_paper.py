"""Name the paper that asks for a task."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("task", sa.Column("paper", sa.Integer(), nullable=True))
