"""Add the papers of meetings."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_proceedings_edit()
    _migrate_proceedings_target()
    _migrate_proceedings_duty()
    _migrate_proceedings_edition()


def _migrate_proceedings_edit() -> None:
    op.create_table(
        "proceedings_edit",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("key", sa.Text(), nullable=False),
        sa.Column("item", sa.Text(), nullable=False),
        sa.Column("original", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("author", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_proceedings_edit")),
        sa.UniqueConstraint(
            "session", "name", "key", name=op.f("uq_proceedings_edit_session_name_key")
        ),
        sqlite_autoincrement=True,
    )


def _migrate_proceedings_target() -> None:
    op.create_table(
        "proceedings_target",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("plenary", sa.Integer(), nullable=False),
        sa.Column("item", sa.Text(), nullable=False),
        sa.Column("draft", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_proceedings_target")),
        sa.UniqueConstraint("session", "item", name=op.f("uq_proceedings_target_session_item")),
        sqlite_autoincrement=True,
    )


def _migrate_proceedings_duty() -> None:
    op.create_table(
        "proceedings_duty",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("paper", sa.Integer(), nullable=False),
        sa.Column("subject", sa.Text(), nullable=False),
        sa.Column("item", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("assignee", sa.Text(), nullable=False),
        sa.Column("due", sa.Date(), nullable=True),
        sa.ForeignKeyConstraint(
            ["paper"], ["outgoing_paper.id"], name=op.f("fk_proceedings_duty_paper")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_proceedings_duty")),
        sa.UniqueConstraint("subject", "paper", name=op.f("uq_proceedings_duty_subject_paper")),
        sqlite_autoincrement=True,
    )


def _migrate_proceedings_edition() -> None:
    op.create_table(
        "proceedings_edition",
        sa.Column("paper", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("item", sa.Text(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("held_on", sa.Date(), nullable=False),
        sa.Column("lines", sa.JSON(), nullable=False),
        sa.Column("withheld", sa.Boolean(), nullable=False),
        sa.Column("document", sa.Integer(), nullable=True),
        sa.ForeignKeyConstraint(
            ["paper"], ["outgoing_paper.id"], name=op.f("fk_proceedings_edition_paper")
        ),
        sa.PrimaryKeyConstraint("paper", name=op.f("pk_proceedings_edition")),
    )
