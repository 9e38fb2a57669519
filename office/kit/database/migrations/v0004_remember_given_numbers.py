"""Remember the last number given in each series."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "given_number",
        sa.Column("series", sa.Text(), nullable=False),
        sa.Column("last", sa.Integer(), nullable=False),
        sa.PrimaryKeyConstraint("series", name=op.f("pk_given_number")),
    )
