"""Add a relation's area and the dates that it changes, and what each text says about dates."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    for name in ("area", "redates"):
        op.add_column(
            "resolution_link", sa.Column(name, sa.Text(), server_default="", nullable=False)
        )
    op.add_column("resolution_link", sa.Column("new_day", sa.Date(), nullable=True))
    op.create_table(
        "library_date_provisions",
        sa.Column("act", sa.Text(), nullable=False),
        sa.Column("reading", sa.JSON(), nullable=False),
        sa.PrimaryKeyConstraint("act", name=op.f("pk_library_date_provisions")),
    )
