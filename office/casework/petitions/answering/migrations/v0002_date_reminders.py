"""Date reminders, and queue them for the daily mail."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "petition_reminder_mail",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("link", sa.Integer(), nullable=False),
        sa.Column("key", sa.Text(), nullable=False),
        sa.Column("facts", sa.JSON(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("next_at", sa.BigInteger(), nullable=True),
        sa.Column("sent_at", sa.BigInteger(), nullable=True),
        sa.Column("failure", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(
            ["link"], ["petition_link.id"], name=op.f("fk_petition_reminder_mail_link")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_petition_reminder_mail")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_petition_reminder_mail_link"), "petition_reminder_mail", ["link"], unique=False
    )
    op.create_index(
        op.f("ix_petition_reminder_mail_next_at"),
        "petition_reminder_mail",
        ["next_at"],
        unique=False,
    )
    op.add_column("petition_reminder", sa.Column("day", sa.Date(), nullable=True))
    op.add_column("petition_reminder", sa.Column("body", sa.Text(), nullable=True))
    op.add_column("petition_reminder", sa.Column("reached", sa.Boolean(), nullable=True))
