"""Add written questions."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_written_question()
    _migrate_written_question_answer()


def _migrate_written_question() -> None:
    op.create_table(
        "written_question",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("asker", sa.Text(), nullable=False),
        sa.Column("respondent", sa.Text(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("topic", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("stage", sa.Text(), nullable=False),
        sa.Column("remark", sa.Text(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=True),
        sa.Column("journal_id", sa.Text(), nullable=False),
        sa.Column("item", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_written_question")),
        sa.UniqueConstraint(
            "session", "journal_id", name=op.f("uq_written_question_session_journal_id")
        ),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_written_question_person"), "written_question", ["person"], unique=False
    )
    op.create_index(op.f("ix_written_question_stage"), "written_question", ["stage"], unique=False)


def _migrate_written_question_answer() -> None:
    op.create_table(
        "written_question_answer",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("question", sa.Integer(), nullable=False),
        sa.Column("report", sa.Integer(), nullable=True),
        sa.Column("notation", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("object_by", sa.Date(), nullable=False),
        sa.Column("replied_on", sa.Date(), nullable=True),
        sa.Column("objection", sa.Text(), nullable=False),
        sa.Column("wish", sa.Text(), nullable=False),
        sa.Column("ruled_on", sa.Date(), nullable=True),
        sa.Column("ruling", sa.Text(), nullable=False),
        sa.Column("ruling_text", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(
            ["question"], ["written_question.id"], name=op.f("fk_written_question_answer_question")
        ),
        sa.ForeignKeyConstraint(
            ["report"], ["task_report.id"], name=op.f("fk_written_question_answer_report")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_written_question_answer")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_written_question_answer_question"),
        "written_question_answer",
        ["question"],
        unique=False,
    )
