"""Queue imported files."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "library_import",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("origin", sa.Text(), nullable=False),
        sa.Column("path", sa.Text(), nullable=False),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("address", sa.Text(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("file", sa.Text(), nullable=True),
        sa.Column("attempts", sa.Integer(), nullable=False),
        sa.Column("error", sa.JSON(none_as_null=True), nullable=True),
        sa.Column("added_at", sa.BigInteger(), nullable=False),
        sa.ForeignKeyConstraint(["file"], ["file.digest"], name=op.f("fk_library_import_file")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_library_import")),
        sa.UniqueConstraint("origin", name=op.f("uq_library_import_origin")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_library_import_file"), "library_import", ["file"], unique=False)
    op.create_index(op.f("ix_library_import_state"), "library_import", ["state"], unique=False)
