"""Keep the title and the recipients that a draft names."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    details = sa.Column("details", sa.JSON(none_as_null=True), nullable=True)
    op.add_column("resolution_text", details)
