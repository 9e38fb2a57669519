"""Add messages."""

import sqlalchemy as sa
from alembic import op

depends_on = ["submissions/0001_add_submissions", "petitions/0001_add_petitions"]


def upgrade() -> None:
    _migrate_delegate_message_switch()
    _migrate_delegate_message()
    _migrate_delegate_message_reminder()
    _migrate_delegate_message_step()


def _migrate_delegate_message_switch() -> None:
    op.create_table(
        "delegate_message_switch",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("takes_messages", sa.Boolean(), nullable=False),
        sa.Column("answer_days", sa.Integer(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_delegate_message_switch")),
        sqlite_autoincrement=True,
    )


def _migrate_delegate_message() -> None:
    op.create_table(
        "delegate_message",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("delegate", sa.Text(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("due", sa.Date(), nullable=False),
        sa.Column("petition", sa.Integer(), nullable=True),
        sa.Column("session", sa.Integer(), nullable=True),
        sa.Column("question", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["id"], ["submission.id"], name=op.f("fk_delegate_message_id")),
        sa.ForeignKeyConstraint(
            ["petition"], ["petition.id"], name=op.f("fk_delegate_message_petition")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_delegate_message")),
    )
    op.create_index(
        "ix_delegate_message_state", "delegate_message", ["state", "delegate"], unique=False
    )


def _migrate_delegate_message_reminder() -> None:
    op.create_table(
        "delegate_message_reminder",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.ForeignKeyConstraint(
            ["id"], ["delegate_message.id"], name=op.f("fk_delegate_message_reminder_id")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_delegate_message_reminder")),
    )


def _migrate_delegate_message_step() -> None:
    op.create_table(
        "delegate_message_step",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("message", sa.Integer(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("words", sa.LargeBinary(), nullable=True),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.ForeignKeyConstraint(
            ["message"], ["delegate_message.id"], name=op.f("fk_delegate_message_step_message")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_delegate_message_step")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_delegate_message_step_message"), "delegate_message_step", ["message"], unique=False
    )
