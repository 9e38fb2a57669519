"""Add wordings, titles and proofs."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_resolution_title_en()
    _migrate_resolution_wording()
    _migrate_public_proof()


def _migrate_resolution_title_en() -> None:
    op.create_table(
        "resolution_title_en",
        sa.Column("resolution", sa.Text(), nullable=False),
        sa.Column("title", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("resolution", name=op.f("pk_resolution_title_en")),
    )


def _migrate_resolution_wording() -> None:
    op.create_table(
        "resolution_wording",
        sa.Column("resolution", sa.Text(), nullable=False),
        sa.Column("amending", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("resolution", "amending", name=op.f("pk_resolution_wording")),
    )


def _migrate_public_proof() -> None:
    op.create_table(
        "public_proof",
        sa.Column("attachment", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("title", sa.Text(), nullable=False),
        sa.Column("file", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["file"], ["file.digest"], name=op.f("fk_public_proof_file")),
        sa.PrimaryKeyConstraint("attachment", name=op.f("pk_public_proof")),
    )
    op.create_index(op.f("ix_public_proof_file"), "public_proof", ["file"], unique=False)
