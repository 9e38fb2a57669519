"""Keep the places of changes."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("document_changes", sa.Column("places", sa.JSON(), nullable=True))
