"""Add links and reminders."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "feedback_link",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("feedback", sa.Integer(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("address", sa.Text(), nullable=False),
        sa.Column("revoked_at", sa.BigInteger(), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_feedback_link")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_feedback_link_feedback"), "feedback_link", ["feedback"], unique=False)
    op.create_table(
        "feedback_reminder",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("feedback", sa.Integer(), nullable=False),
        sa.Column("due", sa.Date(), nullable=False),
        sa.Column("step", sa.Integer(), nullable=True),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("reached", sa.Boolean(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_feedback_reminder")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_feedback_reminder_feedback"), "feedback_reminder", ["feedback"], unique=False
    )
    op.create_table(
        "feedback_link_key",
        sa.Column("digest", sa.Text(), nullable=False),
        sa.Column("link", sa.Integer(), nullable=False),
        sa.Column("expires_at", sa.BigInteger(), nullable=False),
        sa.ForeignKeyConstraint(
            ["link"], ["feedback_link.id"], name=op.f("fk_feedback_link_key_link")
        ),
        sa.PrimaryKeyConstraint("digest", name=op.f("pk_feedback_link_key")),
    )
    op.create_index(op.f("ix_feedback_link_key_link"), "feedback_link_key", ["link"], unique=False)
    op.create_table(
        "feedback_link_mail",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("link", sa.Integer(), nullable=False),
        sa.Column("key", sa.Text(), nullable=False),
        sa.Column("facts", sa.JSON(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("next_at", sa.BigInteger(), nullable=True),
        sa.Column("sent_at", sa.BigInteger(), nullable=True),
        sa.Column("failure", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(
            ["link"], ["feedback_link.id"], name=op.f("fk_feedback_link_mail_link")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_feedback_link_mail")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_feedback_link_mail_link"), "feedback_link_mail", ["link"], unique=False
    )
    op.create_index(
        op.f("ix_feedback_link_mail_next_at"), "feedback_link_mail", ["next_at"], unique=False
    )
    op.create_table(
        "feedback_reminder_mail",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("link", sa.Integer(), nullable=False),
        sa.Column("key", sa.Text(), nullable=False),
        sa.Column("facts", sa.JSON(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("next_at", sa.BigInteger(), nullable=True),
        sa.Column("sent_at", sa.BigInteger(), nullable=True),
        sa.Column("failure", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(
            ["link"], ["feedback_link.id"], name=op.f("fk_feedback_reminder_mail_link")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_feedback_reminder_mail")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_feedback_reminder_mail_link"), "feedback_reminder_mail", ["link"], unique=False
    )
    op.create_index(
        op.f("ix_feedback_reminder_mail_next_at"),
        "feedback_reminder_mail",
        ["next_at"],
        unique=False,
    )
