"""Note whose texts are masked."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column(
        "letter_writer",
        sa.Column("texts_masked", sa.Boolean(), server_default=sa.false(), nullable=False),
    )
    op.add_column("letter_writer", sa.Column("originals", sa.LargeBinary(), nullable=True))
    op.create_index(
        "ix_letter_writer_masked", "letter_writer", ["protected", "texts_masked"], unique=False
    )
