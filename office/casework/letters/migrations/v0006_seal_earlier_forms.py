"""Add each sender's sealed words, and the queue of letters whose earlier forms are to be sealed."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "letter_statement",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("letter", sa.Integer(), nullable=False),
        sa.Column("reporter", sa.Integer(), nullable=False),
        sa.Column("sealed", sa.LargeBinary(), nullable=False),
        sa.ForeignKeyConstraint(["letter"], ["letter.id"], name=op.f("fk_letter_statement_letter")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_letter_statement")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_letter_statement_letter"), "letter_statement", ["letter"])
    op.create_table(
        "letter_to_seal",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("has_summary", sa.Boolean(), nullable=False),
        sa.Column("upgraded", sa.Boolean(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_letter_to_seal")),
    )
