"""Keep the draft that was voted on beside the one that replaces it."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("resolution_text", sa.Column("voted", sa.JSON(none_as_null=True), nullable=True))
