"""Index the list."""

from alembic import op


def upgrade() -> None:
    op.create_index("ix_letter_body", "letter", ["body", "body_order"])
    op.create_index("ix_letter_code_order", "letter", ["code_order"])
