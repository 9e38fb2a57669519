"""Open years."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "register_year",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_register_year")),
    )
