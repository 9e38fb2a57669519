"""Add rule sets."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_rule_set()
    _migrate_rule_update()


def _migrate_rule_set() -> None:
    op.create_table(
        "rule_set",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("content", sa.JSON(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_rule_set")),
        sa.UniqueConstraint("body", name=op.f("uq_rule_set_body")),
        sqlite_autoincrement=True,
    )


def _migrate_rule_update() -> None:
    op.create_table(
        "rule_update",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("old", sa.JSON(), nullable=False),
        sa.Column("new", sa.JSON(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_rule_update")),
        sqlite_autoincrement=True,
    )
