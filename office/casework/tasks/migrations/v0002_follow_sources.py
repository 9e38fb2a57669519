"""Follow sources."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("task", sa.Column("source_seen", sa.Text(), server_default="", nullable=False))
    op.add_column("task", sa.Column("source_kept", sa.Text(), server_default="", nullable=False))
    op.add_column("task", sa.Column("source_change", sa.Text(), server_default="", nullable=False))
    op.create_index(op.f("ix_task_source_change"), "task", ["source_change"], unique=False)
