"""Note which files of a petition its body may open. None of the stored ones is chosen."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "petition_enclosure",
        sa.Column("attachment", sa.Integer(), autoincrement=False, nullable=False),
        sa.PrimaryKeyConstraint("attachment", name=op.f("pk_petition_enclosure")),
    )
