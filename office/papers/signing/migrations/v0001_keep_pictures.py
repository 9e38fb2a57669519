"""Keep pictures."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "signing_picture",
        sa.Column("holder", sa.Text(), nullable=False),
        sa.Column("file", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["file"], ["file.digest"], name=op.f("fk_signing_picture_file")),
        sa.PrimaryKeyConstraint("holder", name=op.f("pk_signing_picture")),
    )
    op.create_index(op.f("ix_signing_picture_file"), "signing_picture", ["file"], unique=False)
