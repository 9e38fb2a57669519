"""Keep minutes."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_minutes_block()
    _migrate_minutes_customs()
    _migrate_minutes_edit()
    _migrate_minutes_handout()
    _migrate_minutes_edition()


def _migrate_minutes_block() -> None:
    op.create_table(
        "minutes_block",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("language", sa.Text(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_minutes_block")),
        sa.UniqueConstraint("language", "name", name=op.f("uq_minutes_block_language_name")),
        sqlite_autoincrement=True,
    )


def _migrate_minutes_customs() -> None:
    op.create_table(
        "minutes_customs",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("days", sa.Integer(), nullable=False),
        sa.Column("recipients", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_minutes_customs")),
        sqlite_autoincrement=True,
    )


def _migrate_minutes_edit() -> None:
    op.create_table(
        "minutes_edit",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("layer", sa.Text(), nullable=False),
        sa.Column("key", sa.Text(), nullable=False),
        sa.Column("after", sa.Text(), nullable=False),
        sa.Column("item", sa.Text(), nullable=False),
        sa.Column("event", sa.Integer(), nullable=False),
        sa.Column("original", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("style", sa.Text(), nullable=False),
        sa.Column("bold", sa.JSON(), nullable=False),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.Column("author", sa.Text(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("holds", sa.Boolean(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_minutes_edit")),
        sa.UniqueConstraint(
            "session", "layer", "key", name=op.f("uq_minutes_edit_session_layer_key")
        ),
        sqlite_autoincrement=True,
    )


def _migrate_minutes_handout() -> None:
    op.create_table(
        "minutes_handout",
        sa.Column("id", sa.Text(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("part", sa.Text(), nullable=False),
        sa.Column("marks", sa.JSON(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_minutes_handout")),
    )
    op.create_index(
        op.f("ix_minutes_handout_session"), "minutes_handout", ["session"], unique=False
    )


def _migrate_minutes_edition() -> None:
    op.create_table(
        "minutes_edition",
        sa.Column("paper", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("entries", sa.JSON(), nullable=False),
        sa.Column("withheld", sa.Boolean(), nullable=False),
        sa.ForeignKeyConstraint(
            ["paper"], ["outgoing_paper.id"], name=op.f("fk_minutes_edition_paper")
        ),
        sa.PrimaryKeyConstraint("paper", name=op.f("pk_minutes_edition")),
    )
