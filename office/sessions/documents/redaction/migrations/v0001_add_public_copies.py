"""Add public copies, and queue the stored documents for a check."""

import sqlalchemy as sa
from alembic import op

depends_on = ["documents/0001_keep_documents"]


def upgrade() -> None:
    op.create_table(
        "rendition_public_copy",
        sa.Column("rendition", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("file", sa.Text(), nullable=True),
        sa.Column("bars", sa.JSON(), nullable=False),
        sa.Column("made", sa.JSON(), nullable=False),
        sa.ForeignKeyConstraint(
            ["file"], ["file.digest"], name=op.f("fk_rendition_public_copy_file")
        ),
        sa.ForeignKeyConstraint(
            ["rendition"], ["rendition.id"], name=op.f("fk_rendition_public_copy_rendition")
        ),
        sa.PrimaryKeyConstraint("rendition", name=op.f("pk_rendition_public_copy")),
    )
    op.create_index(op.f("ix_rendition_public_copy_file"), "rendition_public_copy", ["file"])
    op.create_table(
        "rendition_audit",
        sa.Column("rendition", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("checked", sa.Boolean(), nullable=False),
        sa.ForeignKeyConstraint(
            ["rendition"], ["rendition.id"], name=op.f("fk_rendition_audit_rendition")
        ),
        sa.PrimaryKeyConstraint("rendition", name=op.f("pk_rendition_audit")),
    )
    op.execute(
        "INSERT INTO rendition_audit (rendition, checked)"
        " SELECT id, false FROM rendition WHERE pages > 0"
    )
