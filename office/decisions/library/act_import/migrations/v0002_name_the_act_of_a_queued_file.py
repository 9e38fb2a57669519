"""Name the act of a queued file."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("library_import", sa.Column("act", sa.Text(), server_default="", nullable=False))
