"""Keep what the clerk answered where a paper differs from the record."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    column: sa.Column[str] = sa.Column("answers", sa.Text(), nullable=False, server_default="")
    op.add_column("paperwork_text", column)
