"""Keep returns and reminders."""

import sqlalchemy as sa
from alembic import op

depends_on = ["documents/0001_keep_documents"]


def upgrade() -> None:
    _migrate_document_reminder()
    _migrate_document_return()


def _migrate_document_reminder() -> None:
    op.create_table(
        "document_reminder",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("people", sa.Integer(), nullable=False),
        sa.ForeignKeyConstraint(
            ["version"], ["document_version.id"], name=op.f("fk_document_reminder_version")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_document_reminder")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_document_reminder_version"), "document_reminder", ["version"], unique=False
    )


def _migrate_document_return() -> None:
    op.create_table(
        "document_return",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(
            ["version"], ["document_version.id"], name=op.f("fk_document_return_version")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_document_return")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_document_return_version"), "document_return", ["version"], unique=False
    )
