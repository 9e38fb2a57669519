"""Keep choices."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "edition_choice",
        sa.Column("session", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("choice", sa.JSON(), nullable=False),
        sa.PrimaryKeyConstraint("session", name=op.f("pk_edition_choice")),
    )
