"""Note the mail that has finally failed, and the calendar events that were sent."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "failed_mail",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("link", sa.Integer(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("key", sa.Text(), nullable=False),
        sa.Column("status", sa.Text(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_failed_mail")),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_failed_mail_kind", "failed_mail", ["kind", "link"])
    op.create_table(
        "sent_event",
        sa.Column("key", sa.Text(), nullable=False),
        sa.Column("host", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("key", name=op.f("pk_sent_event")),
    )
