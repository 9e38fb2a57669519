"""Add personnel business."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_personnel_answer()
    _migrate_personnel_entry()
    _migrate_personnel_filing()
    _migrate_personnel_part()


def _migrate_personnel_answer() -> None:
    op.create_table(
        "personnel_answer",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("decision", sa.Text(), nullable=False),
        sa.Column("ratified", sa.Boolean(), nullable=False),
        sa.Column("document", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_personnel_answer")),
        sa.UniqueConstraint(
            "session", "decision", name=op.f("uq_personnel_answer_session_decision")
        ),
        sqlite_autoincrement=True,
    )


def _migrate_personnel_entry() -> None:
    op.create_table(
        "personnel_entry",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("decision", sa.Text(), nullable=False),
        sa.Column("change", sa.Integer(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_personnel_entry")),
        sa.UniqueConstraint(
            "session", "decision", name=op.f("uq_personnel_entry_session_decision")
        ),
        sqlite_autoincrement=True,
    )


def _migrate_personnel_filing() -> None:
    op.create_table(
        "personnel_filing",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("source", sa.Text(), nullable=False),
        sa.Column("item", sa.Text(), nullable=False),
        sa.Column("document", sa.Integer(), nullable=False),
        sa.Column("rendition", sa.Integer(), nullable=False),
        sa.Column("title", sa.Text(), nullable=False),
        sa.Column("decisions", sa.JSON(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_personnel_filing")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_personnel_filing_session"), "personnel_filing", ["session"], unique=False
    )


def _migrate_personnel_part() -> None:
    op.create_table(
        "personnel_part",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("item", sa.Text(), nullable=False),
        sa.Column("part", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_personnel_part")),
        sa.UniqueConstraint(
            "session", "item", "part", name=op.f("uq_personnel_part_session_item_part")
        ),
        sqlite_autoincrement=True,
    )
