"""Add links to tasks."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_task_link()
    _migrate_task_link_key()
    _migrate_task_mail()


def _migrate_task_link() -> None:
    op.create_table(
        "task_link",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("task", sa.Integer(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("address", sa.Text(), nullable=False),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("taken_at", sa.BigInteger(), nullable=True),
        sa.Column("revoked_at", sa.BigInteger(), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_task_link")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_task_link_task"), "task_link", ["task"], unique=False)


def _migrate_task_link_key() -> None:
    op.create_table(
        "task_link_key",
        sa.Column("digest", sa.Text(), nullable=False),
        sa.Column("link", sa.Integer(), nullable=False),
        sa.Column("expires_at", sa.BigInteger(), nullable=False),
        sa.ForeignKeyConstraint(["link"], ["task_link.id"], name=op.f("fk_task_link_key_link")),
        sa.PrimaryKeyConstraint("digest", name=op.f("pk_task_link_key")),
    )
    op.create_index(op.f("ix_task_link_key_link"), "task_link_key", ["link"], unique=False)


def _migrate_task_mail() -> None:
    op.create_table(
        "task_mail",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("link", sa.Integer(), nullable=False),
        sa.Column("key", sa.Text(), nullable=False),
        sa.Column("facts", sa.JSON(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("next_at", sa.BigInteger(), nullable=True),
        sa.Column("sent_at", sa.BigInteger(), nullable=True),
        sa.Column("failure", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["link"], ["task_link.id"], name=op.f("fk_task_mail_link")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_task_mail")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_task_mail_link"), "task_mail", ["link"], unique=False)
    op.create_index(op.f("ix_task_mail_next_at"), "task_mail", ["next_at"], unique=False)
