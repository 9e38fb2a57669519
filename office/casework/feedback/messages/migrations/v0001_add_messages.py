"""Add messages."""

import sqlalchemy as sa
from alembic import op

depends_on = ["feedback/0001_add_feedback"]


def upgrade() -> None:
    _add_messages("feedback_mail")
    _add_messages("feedback_text")
    op.create_table(
        "feedback_swept",
        sa.Column("name", sa.Text(), primary_key=True),
        sa.Column("upto", sa.BigInteger(), nullable=False),
    )


def _add_messages(name: str) -> None:
    op.create_table(
        name,
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("link", sa.Integer(), sa.ForeignKey("feedback_reporter.id"), nullable=False),
        sa.Column("key", sa.Text(), nullable=False),
        sa.Column("facts", sa.JSON(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("next_at", sa.BigInteger()),
        sa.Column("sent_at", sa.BigInteger()),
        sa.Column("failure", sa.Text(), nullable=False),
        sa.Column("receiver", sa.Text(), nullable=False),
        sqlite_autoincrement=True,
    )
    op.create_index(f"ix_{name}_link", name, ["link"])
    op.create_index(f"ix_{name}_next_at", name, ["next_at"])
    op.create_index(f"ix_{name}_receiver", name, ["receiver", "at"])
    op.create_index(f"ix_{name}_sent", name, ["sent_at"])
