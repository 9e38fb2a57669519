"""Keep extracts."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "minutes_extract",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("item", sa.Text(), nullable=False),
        sa.Column("vote", sa.Text(), nullable=False),
        sa.Column("document", sa.Integer(), nullable=False),
        sa.Column("digest", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_minutes_extract")),
        sa.UniqueConstraint(
            "session", "item", "vote", name=op.f("uq_minutes_extract_session_item_vote")
        ),
        sqlite_autoincrement=True,
    )
