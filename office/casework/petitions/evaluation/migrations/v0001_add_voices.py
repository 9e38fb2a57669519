"""Add voices."""

import sqlalchemy as sa
from alembic import op

depends_on = ["petitions/0001_add_petitions"]
KEYS = {
    "commune_unit": "unit.id",
    "group_unit": "unit.id",
    "origin": "petition.id",
    "petition": "petition.id",
}


def upgrade() -> None:
    op.create_table(
        "petition_voice",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("petition", sa.Integer(), nullable=False),
        sa.Column("origin", sa.Integer(), nullable=False),
        sa.Column("place", sa.Text(), nullable=False),
        sa.Column("commune_unit", sa.Integer(), nullable=True),
        sa.Column("group_unit", sa.Integer(), nullable=True),
        sa.Column("word", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=True),
        sa.Column("way", sa.Text(), nullable=False),
        sa.Column("remark", sa.Text(), nullable=False),
        *(
            sa.ForeignKeyConstraint([column], [to], name=op.f(f"fk_petition_voice_{column}"))
            for column, to in KEYS.items()
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_petition_voice")),
        sa.UniqueConstraint("petition", "origin", name=op.f("uq_petition_voice_petition_origin")),
        sqlite_autoincrement=True,
    )
    for column in ("commune_unit", "group_unit", "origin"):
        op.create_index(op.f(f"ix_petition_voice_{column}"), "petition_voice", [column])
