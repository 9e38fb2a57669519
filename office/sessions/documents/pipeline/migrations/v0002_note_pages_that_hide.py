"""Note the pages with hidden content until their PDF is cleaned."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("rendition_work", sa.Column("hiding", sa.JSON(), nullable=True))
    op.add_column("rendition_work", sa.Column("trimming", sa.JSON(), nullable=True))
