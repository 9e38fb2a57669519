"""Add incoming papers."""

from typing import Any

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_incoming_check()
    _migrate_incoming_paper()


def _migrate_incoming_check() -> None:
    op.create_table(
        "incoming_check",
        sa.Column("digest", sa.Text(), nullable=False),
        sa.Column("report", sa.JSON(), nullable=False),
        sa.PrimaryKeyConstraint("digest", name=op.f("pk_incoming_check")),
    )


def _migrate_incoming_paper() -> None:
    op.create_table(
        "incoming_paper",
        sa.Column("id", sa.Integer(), nullable=False),
        *_facts(),
        *_handling(),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_incoming_paper")),
        sa.UniqueConstraint("year", "serial", name=op.f("uq_incoming_paper_year_serial")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_incoming_paper_assignee"), "incoming_paper", ["assignee"], unique=False
    )
    op.create_index(
        op.f("ix_incoming_paper_identity"), "incoming_paper", ["identity"], unique=False
    )
    op.create_index(op.f("ix_incoming_paper_state"), "incoming_paper", ["state"], unique=False)


def _facts() -> list[sa.Column[Any]]:
    return [
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("number", sa.Integer(), nullable=False),
        sa.Column("serial", sa.Text(), nullable=False),
        sa.Column("imported", sa.Boolean(), nullable=False),
        sa.Column("arrived", sa.Date(), nullable=False),
        sa.Column("sender", sa.Text(), nullable=False),
        sa.Column("notation", sa.Text(), nullable=False),
        sa.Column("dated", sa.Date(), nullable=True),
        sa.Column("title", sa.Text(), nullable=False),
        sa.Column("urgency", sa.Text(), nullable=False),
        sa.Column("secrecy", sa.Text(), nullable=False),
        sa.Column("note", sa.Text(), nullable=False),
    ]


def _handling() -> list[sa.Column[Any]]:
    return [
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("handler", sa.Text(), nullable=False),
        sa.Column("assignee", sa.Text(), nullable=False),
        sa.Column("instruction", sa.Text(), nullable=False),
        sa.Column("passed_on", sa.Date(), nullable=True),
        sa.Column("due", sa.Date(), nullable=True),
        sa.Column("receipt", sa.Text(), nullable=False),
        sa.Column("outcome", sa.Text(), nullable=False),
        sa.Column("words", sa.Text(), nullable=False),
        sa.Column("identity", sa.Text(), nullable=False),
    ]
