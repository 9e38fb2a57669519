"""Hold a file with a doubtful secrecy mark for its uploader."""

from alembic import op


def upgrade() -> None:
    # SQLite takes a foreign key only together with its column.
    op.execute(
        "ALTER TABLE library_import ADD COLUMN held_file TEXT"
        " CONSTRAINT fk_library_import_held_file REFERENCES file (digest)"
    )
    op.create_index(
        op.f("ix_library_import_held_file"), "library_import", ["held_file"], unique=False
    )
