"""Remember former bars."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.add_column(
        "rendition_public_copy", sa.Column("former", sa.JSON(), server_default="{}", nullable=False)
    )
