"""Add phones."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "person_phone",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("phone", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_person_phone")),
        sa.UniqueConstraint("person", name=op.f("uq_person_phone_person")),
        sqlite_autoincrement=True,
    )
