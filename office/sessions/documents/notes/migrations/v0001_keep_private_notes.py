"""Keep private notes."""

import sqlalchemy as sa
from alembic import op

depends_on = ["documents/0001_keep_documents"]


def upgrade() -> None:
    op.create_table(
        "document_note",
        sa.Column("id", sa.Text(), nullable=False),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("version", sa.Integer(), nullable=True),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.Column("sealed", sa.LargeBinary(), nullable=False),
        sa.ForeignKeyConstraint(
            ["version"], ["document_version.id"], name=op.f("fk_document_note_version")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_document_note")),
    )
    op.create_index(op.f("ix_document_note_owner"), "document_note", ["owner"], unique=False)
    op.create_index(op.f("ix_document_note_version"), "document_note", ["version"], unique=False)
