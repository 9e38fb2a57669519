"""Keep a paper's edited title and recipients, and the text of an uploaded Word file."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    for name in ("title", "recipients", "upload", "former_title", "former_recipients"):
        op.add_column(
            "paperwork_text", sa.Column(name, sa.Text(), nullable=False, server_default="")
        )
