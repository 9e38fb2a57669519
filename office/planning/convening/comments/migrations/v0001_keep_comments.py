"""Keep comments."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "convening_comment",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("item", sa.Text(), nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("read", sa.Boolean(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_convening_comment")),
        sa.UniqueConstraint(
            "session",
            "item",
            "version",
            "person",
            name=op.f("uq_convening_comment_session_item_version_person"),
        ),
        sqlite_autoincrement=True,
    )
