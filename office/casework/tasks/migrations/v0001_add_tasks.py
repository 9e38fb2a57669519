"""Add tasks."""

import sqlalchemy as sa
from alembic import op

TASK_TEXTS = """
    code owner source subject source_title source_path quote title product body person due_basis
    status remark amount_of body_order words
"""


def upgrade() -> None:
    _migrate_task()
    _index_task()
    _migrate_task_extension()
    _migrate_task_helper()
    _migrate_task_report()


def _migrate_task() -> None:
    op.create_table(
        "task",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("number", sa.Integer(), nullable=False),
        *(sa.Column(name, sa.Text(), nullable=False) for name in TASK_TEXTS.split()),
        sa.Column("owner_unit", sa.Integer(), nullable=True),
        sa.Column("session", sa.Integer(), nullable=True),
        sa.Column("unit", sa.Integer(), nullable=True),
        sa.Column("given_on", sa.Date(), nullable=False),
        sa.Column("first_due", sa.Date(), nullable=False),
        sa.Column("due", sa.Date(), nullable=False),
        sa.Column("reported_on", sa.Date(), nullable=True),
        sa.Column("done_on", sa.Date(), nullable=True),
        sa.Column("amount", sa.BigInteger(), nullable=True),
        sa.Column("amount_done", sa.BigInteger(), nullable=True),
        sa.ForeignKeyConstraint(["owner_unit"], ["unit.id"], name=op.f("fk_task_owner_unit")),
        sa.ForeignKeyConstraint(["unit"], ["unit.id"], name=op.f("fk_task_unit")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_task")),
        sa.UniqueConstraint("number", name=op.f("uq_task_number")),
        sqlite_autoincrement=True,
    )


def _index_task() -> None:
    op.create_index(op.f("ix_task_owner"), "task", ["owner"], unique=False)
    op.create_index(op.f("ix_task_person"), "task", ["person"], unique=False)
    op.create_index("ix_task_status_due", "task", ["status", "due"], unique=False)
    op.create_index(op.f("ix_task_subject"), "task", ["subject"], unique=False)
    op.create_index("ix_task_unit_status", "task", ["unit", "status"], unique=False)


def _migrate_task_extension() -> None:
    op.create_table(
        "task_extension",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("task", sa.Integer(), nullable=False),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("asked_due", sa.Date(), nullable=False),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.Column("granted_due", sa.Date(), nullable=True),
        sa.Column("verdict", sa.Text(), nullable=False),
        sa.Column("decided_by", sa.Text(), nullable=False),
        sa.Column("decided_on", sa.Date(), nullable=True),
        sa.ForeignKeyConstraint(["task"], ["task.id"], name=op.f("fk_task_extension_task")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_task_extension")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_task_extension_state"), "task_extension", ["state"], unique=False)
    op.create_index(op.f("ix_task_extension_task"), "task_extension", ["task"], unique=False)


def _migrate_task_helper() -> None:
    op.create_table(
        "task_helper",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("task", sa.Integer(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("unit", sa.Integer(), nullable=True),
        sa.ForeignKeyConstraint(["task"], ["task.id"], name=op.f("fk_task_helper_task")),
        sa.ForeignKeyConstraint(["unit"], ["unit.id"], name=op.f("fk_task_helper_unit")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_task_helper")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_task_helper_task"), "task_helper", ["task"], unique=False)
    op.create_index(op.f("ix_task_helper_unit"), "task_helper", ["unit"], unique=False)


def _migrate_task_report() -> None:
    op.create_table(
        "task_report",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("task", sa.Integer(), nullable=False),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("unit", sa.Integer(), nullable=True),
        sa.Column("on_paper", sa.Boolean(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("claim", sa.Text(), nullable=False),
        sa.Column("notation", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("amount_done", sa.BigInteger(), nullable=True),
        sa.Column("verdict", sa.Text(), nullable=False),
        sa.Column("judged_by", sa.Text(), nullable=False),
        sa.Column("judged_on", sa.Date(), nullable=True),
        sa.ForeignKeyConstraint(["task"], ["task.id"], name=op.f("fk_task_report_task")),
        sa.ForeignKeyConstraint(["unit"], ["unit.id"], name=op.f("fk_task_report_unit")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_task_report")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_task_report_state"), "task_report", ["state"], unique=False)
    op.create_index(op.f("ix_task_report_task"), "task_report", ["task"], unique=False)
