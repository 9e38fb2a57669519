"""Add workspaces. Existing rows are the council's."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column(
        "voter_meeting", sa.Column("workspace", sa.Text(), server_default="council", nullable=False)
    )
    op.create_index(
        op.f("ix_voter_meeting_workspace"), "voter_meeting", ["workspace"], unique=False
    )
    op.add_column(
        "petition", sa.Column("workspace", sa.Text(), server_default="council", nullable=False)
    )
    op.create_index(op.f("ix_petition_workspace"), "petition", ["workspace"], unique=False)
