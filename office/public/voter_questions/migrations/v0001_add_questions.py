"""Add questions."""

import sqlalchemy as sa
from alembic import op

depends_on = ["submissions/0001_add_submissions"]


def upgrade() -> None:
    _migrate_voter_question_opening()
    _migrate_voter_question()
    _migrate_voter_question_text()


def _migrate_voter_question_opening() -> None:
    op.create_table(
        "voter_question_opening",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("last_day", sa.Date(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_voter_question_opening")),
    )


def _migrate_voter_question() -> None:
    op.create_table(
        "voter_question",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("number", sa.Integer(), nullable=False),
        sa.Column("by_hotline", sa.Boolean(), nullable=False),
        sa.Column("topic", sa.Text(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("recipient", sa.Text(), nullable=False),
        sa.Column("due", sa.Date(), nullable=True),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.Column("changed_at", sa.BigInteger(), nullable=False),
        sa.ForeignKeyConstraint(["id"], ["submission.id"], name=op.f("fk_voter_question_id")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_voter_question")),
    )
    op.create_index(
        "ix_voter_question_number", "voter_question", ["session", "number"], unique=False
    )
    op.create_index("ix_voter_question_state", "voter_question", ["state", "session"], unique=False)


def _migrate_voter_question_text() -> None:
    op.create_table(
        "voter_question_text",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("wording", sa.LargeBinary(), nullable=True),
        sa.Column("reply", sa.LargeBinary(), nullable=True),
        sa.ForeignKeyConstraint(
            ["id"], ["voter_question.id"], name=op.f("fk_voter_question_text_id")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_voter_question_text")),
    )
