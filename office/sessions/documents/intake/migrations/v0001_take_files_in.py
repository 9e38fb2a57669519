"""Take files in."""

import sqlalchemy as sa
from alembic import op

depends_on = ["documents/0001_keep_documents"]


def upgrade() -> None:
    _migrate_intake_agenda()
    _migrate_intake_file()
    op.create_index(op.f("ix_intake_file_rendition"), "intake_file", ["rendition"], unique=False)
    op.create_index(op.f("ix_intake_file_session"), "intake_file", ["session"], unique=False)


def _migrate_intake_agenda() -> None:
    op.create_table(
        "intake_agenda",
        sa.Column("session", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("points", sa.JSON(), nullable=False),
        sa.PrimaryKeyConstraint("session", name=op.f("pk_intake_agenda")),
    )


def _migrate_intake_file() -> None:
    op.create_table(
        "intake_file",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("arrived_at", sa.BigInteger(), nullable=False),
        sa.Column("origin", sa.Text(), nullable=False),
        sa.Column("size", sa.BigInteger(), nullable=False),
        sa.Column("stage", sa.Text(), nullable=False),
        sa.Column("rendition", sa.Integer(), nullable=True),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("why", sa.JSON(none_as_null=True), nullable=True),
        sa.Column("item", sa.Text(), nullable=False),
        sa.Column("document", sa.Integer(), nullable=True),
        sa.Column("placed", sa.Text(), nullable=False),
        sa.Column("twin", sa.JSON(none_as_null=True), nullable=True),
        sa.ForeignKeyConstraint(
            ["rendition"], ["rendition.id"], op.f("fk_intake_file_rendition"), ondelete="CASCADE"
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_intake_file")),
        sa.UniqueConstraint("origin", name=op.f("uq_intake_file_origin")),
        sqlite_autoincrement=True,
    )
