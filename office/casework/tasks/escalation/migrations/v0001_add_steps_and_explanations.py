"""Add steps and explanations."""

import sqlalchemy as sa
from alembic import op

depends_on = ["tasks/0001_add_tasks", "outgoing/0001_add_outgoing_papers"]


def upgrade() -> None:
    _migrate_task_step_wording()
    _migrate_task_explanation()
    op.create_index(op.f("ix_task_explanation_state"), "task_explanation", ["state"], unique=False)
    op.create_index(op.f("ix_task_explanation_task"), "task_explanation", ["task"], unique=False)
    _migrate_task_step()


def _migrate_task_step_wording() -> None:
    op.create_table(
        "task_step_wording",
        sa.Column("id", sa.Text(), nullable=False),
        sa.Column("words", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_task_step_wording")),
    )


def _migrate_task_explanation() -> None:
    op.create_table(
        "task_explanation",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("task", sa.Integer(), nullable=False),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("question", sa.Text(), nullable=False),
        sa.Column("asked_on", sa.Date(), nullable=False),
        sa.Column("due", sa.Date(), nullable=False),
        sa.Column("basis", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("notation", sa.Text(), nullable=False),
        sa.Column("on_paper", sa.Boolean(), nullable=False),
        sa.Column("given_by", sa.Text(), nullable=False),
        sa.Column("given_on", sa.Date(), nullable=True),
        sa.Column("verdict", sa.Text(), nullable=False),
        sa.Column("judged_by", sa.Text(), nullable=False),
        sa.Column("judged_on", sa.Date(), nullable=True),
        sa.ForeignKeyConstraint(["task"], ["task.id"], name=op.f("fk_task_explanation_task")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_task_explanation")),
        sqlite_autoincrement=True,
    )


def _migrate_task_step() -> None:
    op.create_table(
        "task_step",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("task", sa.Integer(), nullable=False),
        sa.Column("rung", sa.Text(), nullable=False),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("paper", sa.Integer(), nullable=True),
        sa.Column("day", sa.Date(), nullable=True),
        sa.Column("notation", sa.Text(), nullable=False),
        sa.Column("wait_until", sa.Date(), nullable=True),
        sa.ForeignKeyConstraint(["paper"], ["outgoing_paper.id"], name=op.f("fk_task_step_paper")),
        sa.ForeignKeyConstraint(["task"], ["task.id"], name=op.f("fk_task_step_task")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_task_step")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_task_step_paper"), "task_step", ["paper"], unique=False)
    op.create_index(op.f("ix_task_step_task"), "task_step", ["task"], unique=False)
