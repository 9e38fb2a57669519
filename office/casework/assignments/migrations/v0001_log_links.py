"""Log the use of links."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:

    op.create_table(
        "assignment_event",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("link", sa.Integer(), nullable=False),
        sa.Column("action", sa.Text(), nullable=False),
        sa.Column("actor", sa.Text(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("times", sa.Integer(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_assignment_event")),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_assignment_event_link", "assignment_event", ["kind", "link", "at"])
