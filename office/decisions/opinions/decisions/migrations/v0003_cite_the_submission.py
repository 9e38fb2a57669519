"""Keep the submission that a resolution cites."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("written_decision", sa.Column("submission", sa.Text(), nullable=True))
