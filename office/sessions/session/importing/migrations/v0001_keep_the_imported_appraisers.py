"""Keep the imported appraisers."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "imported_appraiser",
        sa.Column("session", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("item", sa.Text(), nullable=False),
        sa.Column("appraiser", sa.Text(), nullable=False),
        sa.Column("submitter", sa.Text(), nullable=False),
        sa.Column("type", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("session", "item", name=op.f("pk_imported_appraiser")),
    )
