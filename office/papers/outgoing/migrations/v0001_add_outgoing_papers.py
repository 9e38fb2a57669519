"""Add outgoing papers."""

from typing import Any

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_outgoing_paper()
    _migrate_outgoing_signer()


def _migrate_outgoing_paper() -> None:
    op.create_table(
        "outgoing_paper",
        *_columns(),
        sa.ForeignKeyConstraint(["docx"], ["file.digest"], name=op.f("fk_outgoing_paper_docx")),
        sa.ForeignKeyConstraint(["pdf"], ["file.digest"], name=op.f("fk_outgoing_paper_pdf")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_outgoing_paper")),
        sa.UniqueConstraint(
            "series", "year", "number", name=op.f("uq_outgoing_paper_series_year_number")
        ),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_outgoing_paper_docx"), "outgoing_paper", ["docx"], unique=False)
    op.create_index(op.f("ix_outgoing_paper_pdf"), "outgoing_paper", ["pdf"], unique=False)
    op.create_index(op.f("ix_outgoing_paper_session"), "outgoing_paper", ["session"], unique=False)
    op.create_index(op.f("ix_outgoing_paper_state"), "outgoing_paper", ["state"], unique=False)
    op.create_index(op.f("ix_outgoing_paper_subject"), "outgoing_paper", ["subject"], unique=False)


def _migrate_outgoing_signer() -> None:
    op.create_table(
        "outgoing_signer",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("outgoing", sa.Integer(), nullable=False),
        sa.Column("field", sa.Text(), nullable=False),
        sa.Column("capacity", sa.Text(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("signed_at", sa.BigInteger(), nullable=True),
        sa.ForeignKeyConstraint(
            ["outgoing"], ["outgoing_paper.id"], name=op.f("fk_outgoing_signer_outgoing")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_outgoing_signer")),
        sa.UniqueConstraint("outgoing", "field", name=op.f("uq_outgoing_signer_outgoing_field")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_outgoing_signer_person"), "outgoing_signer", ["person"], unique=False)


def _columns() -> list[sa.Column[Any]]:
    return [
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("subject", sa.Text(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=True),
        sa.Column("series", sa.Text(), nullable=False),
        sa.Column("title", sa.Text(), nullable=False),
        sa.Column("place", sa.Text(), nullable=False),
        sa.Column("link", sa.Text(), nullable=False),
        sa.Column("head", sa.Text(), nullable=False),
        sa.Column("recipients", sa.JSON(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.Column("pdf", sa.Text(), nullable=True),
        sa.Column("docx", sa.Text(), nullable=True),
        sa.Column("owner", sa.Text(), nullable=False),
        sa.Column("submitted_at", sa.BigInteger(), nullable=False),
        sa.Column("year", sa.Integer(), nullable=True),
        sa.Column("number", sa.Integer(), nullable=True),
        sa.Column("notation", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=True),
    ]
