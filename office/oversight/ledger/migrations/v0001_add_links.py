"""Add links."""

import sqlalchemy as sa
from alembic import op

depends_on = ["petitions/0001_add_petitions"]


def upgrade() -> None:
    _migrate_ledger_promise()
    _migrate_ledger_proposal()
    _migrate_ledger_question()
    _migrate_ledger_watched()
    _migrate_ledger_link()


def _migrate_ledger_promise() -> None:
    op.create_table(
        "ledger_promise",
        sa.Column("id", sa.Text(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("question", sa.Text(), nullable=True),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("due", sa.Date(), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_ledger_promise")),
    )


def _migrate_ledger_proposal() -> None:
    op.create_table(
        "ledger_proposal",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("spoken", sa.Text(), nullable=False),
        sa.Column("petition", sa.Integer(), nullable=True),
        sa.Column("resolution", sa.Text(), nullable=False),
        sa.Column("article", sa.Text(), nullable=False),
        sa.Column("score", sa.Float(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_ledger_proposal")),
        sqlite_autoincrement=True,
    )


def _migrate_ledger_question() -> None:
    op.create_table(
        "ledger_question",
        sa.Column("id", sa.Text(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("asker", sa.Text(), nullable=False),
        sa.Column("respondent", sa.Text(), nullable=False),
        sa.Column("topic", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("heard", sa.Boolean(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("owed_by", sa.Date(), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_ledger_question")),
    )


def _migrate_ledger_watched() -> None:
    op.create_table(
        "ledger_watched",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("number", sa.Integer(), nullable=False),
        sa.Column("secrets", sa.Text(), nullable=False),
        sa.Column("proposed", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_ledger_watched")),
    )


def _migrate_ledger_link() -> None:
    op.create_table(
        "ledger_link",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("spoken", sa.Text(), nullable=False),
        sa.Column("petition", sa.Integer(), nullable=True),
        sa.Column("resolution", sa.Text(), nullable=False),
        sa.Column("article", sa.Text(), nullable=False),
        sa.Column("agreed", sa.Boolean(), nullable=False),
        sa.ForeignKeyConstraint(
            ["petition"], ["petition.id"], name=op.f("fk_ledger_link_petition")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_ledger_link")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_ledger_link_petition"), "ledger_link", ["petition"], unique=False)
    op.create_index(op.f("ix_ledger_link_spoken"), "ledger_link", ["spoken"], unique=False)
