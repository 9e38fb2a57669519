"""Let a statement refer to its sender."""

from alembic import op


def upgrade() -> None:
    # SQLite adds a foreign key only together with its column.
    op.execute(
        "ALTER TABLE letter_statement ADD COLUMN sender INTEGER"
        " CONSTRAINT fk_letter_statement_sender REFERENCES letter_writer (id)"
    )
    op.create_index(op.f("ix_letter_statement_sender"), "letter_statement", ["sender"])
