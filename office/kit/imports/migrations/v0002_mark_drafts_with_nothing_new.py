"""Mark drafts with nothing new."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    column = sa.Column("nothing_new", sa.Boolean(), server_default=sa.false(), nullable=False)
    op.add_column("import_draft", column)
