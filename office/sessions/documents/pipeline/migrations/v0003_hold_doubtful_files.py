"""Hold a file with a doubtful secrecy mark for its uploader."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    # SQLite takes a foreign key only together with its column.
    op.execute(
        "ALTER TABLE rendition_work ADD COLUMN held_file TEXT"
        " CONSTRAINT fk_rendition_work_held_file REFERENCES file (digest)"
    )
    op.add_column("rendition_work", sa.Column("held_for", sa.Text(), nullable=True))
    op.add_column("rendition_work", sa.Column("released", sa.Boolean(), nullable=True))
    op.create_index(
        op.f("ix_rendition_work_held_file"), "rendition_work", ["held_file"], unique=False
    )
