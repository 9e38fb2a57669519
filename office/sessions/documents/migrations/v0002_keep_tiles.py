"""Keep the tiles of large pages."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    key = ("rendition", "page", "y", "x")
    op.create_table(
        "rendition_tile",
        *(sa.Column(name, sa.Integer(), nullable=False) for name in key),
        sa.Column("picture", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["picture"], ["file.digest"]),
        sa.ForeignKeyConstraint(["rendition"], ["rendition.id"]),
        sa.PrimaryKeyConstraint(*key),
    )
    op.create_index(op.f("ix_rendition_tile_picture"), "rendition_tile", ["picture"])
