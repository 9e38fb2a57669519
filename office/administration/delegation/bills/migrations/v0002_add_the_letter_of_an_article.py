"""Add the letter of an article."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("bill_comment", sa.Column("article_letter", sa.Text(), nullable=True))
