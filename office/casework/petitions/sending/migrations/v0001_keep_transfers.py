"""Keep transfers."""

import sqlalchemy as sa
from alembic import op

depends_on = ["petitions/0001_add_petitions"]


def upgrade() -> None:
    _migrate_petition_contact()
    _migrate_petition_wording()
    _migrate_petition_transfer()
    _migrate_petition_transfer_line()
    _index_lines()


def _migrate_petition_contact() -> None:
    op.create_table(
        "petition_contact",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("address", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_petition_contact")),
        sa.UniqueConstraint("name", name=op.f("uq_petition_contact_name")),
        sqlite_autoincrement=True,
    )


def _migrate_petition_wording() -> None:
    op.create_table(
        "petition_wording",
        sa.Column("id", sa.Text(), nullable=False),
        sa.Column("words", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_petition_wording")),
    )


def _migrate_petition_transfer() -> None:
    op.create_table(
        "petition_transfer",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("kind", sa.Text(), nullable=False),
        sa.Column("body", sa.Text(), nullable=False),
        sa.Column("unit", sa.Integer(), nullable=True),
        sa.Column("central", sa.Boolean(), nullable=False),
        sa.Column("addressee", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(
            ["id"], ["outgoing_paper.id"], name=op.f("fk_petition_transfer_id")
        ),
        sa.ForeignKeyConstraint(["unit"], ["unit.id"], name=op.f("fk_petition_transfer_unit")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_petition_transfer")),
    )


def _migrate_petition_transfer_line() -> None:
    op.create_table(
        "petition_transfer_line",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("transfer", sa.Integer(), nullable=False),
        sa.Column("petition", sa.Integer(), nullable=False),
        sa.Column("mark", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(
            ["petition"], ["petition.id"], name=op.f("fk_petition_transfer_line_petition")
        ),
        sa.ForeignKeyConstraint(
            ["transfer"], ["petition_transfer.id"], name=op.f("fk_petition_transfer_line_transfer")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_petition_transfer_line")),
        sqlite_autoincrement=True,
    )


def _index_lines() -> None:
    op.create_index(
        op.f("ix_petition_transfer_line_petition"),
        "petition_transfer_line",
        ["petition"],
        unique=False,
    )
    op.create_index(
        op.f("ix_petition_transfer_line_transfer"),
        "petition_transfer_line",
        ["transfer"],
        unique=False,
    )
