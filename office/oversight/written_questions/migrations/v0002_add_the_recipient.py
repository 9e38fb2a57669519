"""Add the recipient of a leaver's answer."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column(
        "written_question", sa.Column("recipient", sa.Text(), server_default="", nullable=False)
    )
