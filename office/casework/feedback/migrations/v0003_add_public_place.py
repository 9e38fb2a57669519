"""Add the clerk's confirmation of a public place. No stored case has it."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column("feedback_case", sa.Column("public_place", sa.Boolean()))
