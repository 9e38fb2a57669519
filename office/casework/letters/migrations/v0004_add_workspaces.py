"""Add workspaces. Existing rows are the council's."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column(
        "letter", sa.Column("workspace", sa.Text(), server_default="council", nullable=False)
    )
    op.create_index(op.f("ix_letter_workspace"), "letter", ["workspace"], unique=False)
