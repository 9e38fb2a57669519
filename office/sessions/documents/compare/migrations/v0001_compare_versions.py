"""Compare versions."""

import sqlalchemy as sa
from alembic import op

depends_on = ["documents/0001_keep_documents"]


def upgrade() -> None:
    _migrate_document_changes()
    _migrate_document_response()


def _migrate_document_changes() -> None:
    op.create_table(
        "document_changes",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("against", sa.Integer(), nullable=False),
        sa.Column("count", sa.Integer(), nullable=False),
        sa.Column("page", sa.Integer(), nullable=False),
        sa.ForeignKeyConstraint(
            ["id"], ["document_version.id"], name=op.f("fk_document_changes_id")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_document_changes")),
    )


def _migrate_document_response() -> None:
    op.create_table(
        "document_response",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("line", sa.Text(), nullable=False),
        sa.Column("verdict", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(
            ["version"], ["document_version.id"], name=op.f("fk_document_response_version")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_document_response")),
        sa.UniqueConstraint("version", "line", name=op.f("uq_document_response_version_line")),
        sqlite_autoincrement=True,
    )
