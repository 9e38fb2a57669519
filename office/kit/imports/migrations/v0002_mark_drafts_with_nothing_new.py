"""Mark drafts with nothing new."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column(
        "import_draft",
        sa.Column("nothing_new", sa.Boolean(), server_default=sa.false(), nullable=False),
    )
