"""Add reminders."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_absence()
    _migrate_task_feed()
    _migrate_task_reminder()
    _migrate_task_reminder_days()


def _migrate_absence() -> None:
    op.create_table(
        "absence",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("first_day", sa.Date(), nullable=False),
        sa.Column("last_day", sa.Date(), nullable=False),
        sa.Column("deputy", sa.Text(), nullable=False),
        sa.Column("deputy_name", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_absence")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_absence_person"), "absence", ["person"], unique=False)


def _migrate_task_feed() -> None:
    op.create_table(
        "task_feed",
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("seed", sa.Text(), nullable=False),
        sa.Column("digest", sa.Text(), nullable=False),
        sa.Column("made_at", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("person", name=op.f("pk_task_feed")),
        sa.UniqueConstraint("digest", name=op.f("uq_task_feed_digest")),
    )


def _migrate_task_reminder() -> None:
    op.create_table(
        "task_reminder",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("task", sa.Integer(), nullable=False),
        sa.Column("due", sa.Date(), nullable=False),
        sa.Column("step", sa.Integer(), nullable=True),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("reached", sa.Boolean(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_task_reminder")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_task_reminder_task"), "task_reminder", ["task"], unique=False)


def _migrate_task_reminder_days() -> None:
    op.create_table(
        "task_reminder_days",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("unit", sa.Integer(), nullable=True),
        sa.Column("before", sa.Text(), nullable=False),
        sa.Column("after", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["unit"], ["unit.id"], name=op.f("fk_task_reminder_days_unit")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_task_reminder_days")),
        sa.UniqueConstraint("unit", name=op.f("uq_task_reminder_days_unit")),
        sqlite_autoincrement=True,
    )
