"""Log changes."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_office_change()
    _migrate_office_change_row()


def _migrate_office_change() -> None:
    op.create_table(
        "office_change",
        sa.Column("id", sa.BigInteger(), autoincrement=False, nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("actor", sa.Text(), nullable=False),
        sa.Column("address", sa.Text(), nullable=False),
        sa.Column("undoes", sa.BigInteger(), nullable=True),
        sa.Column("digest", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_office_change")),
    )
    op.create_index(op.f("ix_office_change_undoes"), "office_change", ["undoes"], unique=False)


def _migrate_office_change_row() -> None:
    op.create_table(
        "office_change_row",
        sa.Column("change", sa.BigInteger(), nullable=False),
        sa.Column("position", sa.Integer(), nullable=False),
        sa.Column("table_name", sa.Text(), nullable=False),
        sa.Column("row_id", sa.Text(), nullable=False),
        sa.Column("before", sa.Text(), nullable=True),
        sa.Column("after", sa.Text(), nullable=True),
        sa.ForeignKeyConstraint(
            ["change"], ["office_change.id"], name=op.f("fk_office_change_row_change")
        ),
        sa.PrimaryKeyConstraint("change", "position", name=op.f("pk_office_change_row")),
    )
    op.create_index(
        op.f("ix_office_change_row_table_name_row_id_change"),
        "office_change_row",
        ["table_name", "row_id", "change"],
        unique=False,
    )
