"""Add workspaces. Existing rows are the council's."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column(
        "supervision", sa.Column("workspace", sa.Text(), server_default="council", nullable=False)
    )
    op.create_index(op.f("ix_supervision_workspace"), "supervision", ["workspace"], unique=False)
    op.add_column("supervision_programme", sa.Column("delegation_basis", sa.Text(), nullable=True))
