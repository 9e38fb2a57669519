"""Add mergers."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "unit_merger",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("unit", sa.Integer(), nullable=False),
        sa.Column("heir", sa.Integer(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("moved", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(["heir"], ["unit.id"], name=op.f("fk_unit_merger_heir")),
        sa.ForeignKeyConstraint(["unit"], ["unit.id"], name=op.f("fk_unit_merger_unit")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_unit_merger")),
        sa.UniqueConstraint("unit", name=op.f("uq_unit_merger_unit")),
        sqlite_autoincrement=True,
    )
