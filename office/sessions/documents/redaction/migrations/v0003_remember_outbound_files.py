"""Remember the files that were cleaned on their way out."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "outbound_file",
        sa.Column("source", sa.Text(), nullable=False),
        sa.Column("copy", sa.Text(), nullable=True),
        sa.Column("signed", sa.Boolean(), nullable=False),
        sa.ForeignKeyConstraint(["copy"], ["file.digest"], name=op.f("fk_outbound_file_copy")),
        sa.PrimaryKeyConstraint("source", name=op.f("pk_outbound_file")),
    )
    op.create_index(op.f("ix_outbound_file_copy"), "outbound_file", ["copy"], unique=False)
