"""Add workspaces. Existing rows are the council's."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column(
        "task", sa.Column("workspace", sa.Text(), server_default="council", nullable=False)
    )
    op.create_index(op.f("ix_task_workspace"), "task", ["workspace"], unique=False)
