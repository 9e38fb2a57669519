"""Keep the day on which a task was imported."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("task", sa.Column("imported_on", sa.Date(), nullable=True))
