"""Add field visits."""

import sqlalchemy as sa
from alembic import op

depends_on = ["supervision/0001_add_supervisions"]
PARENT = "supervision"


def upgrade() -> None:
    _migrate_field_visit()
    _migrate_field_visit_device()
    _migrate_field_visit_entry()


def _migrate_field_visit() -> None:
    op.create_table(
        "field_visit",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("supervision", sa.Integer(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        *_texts("place", "sites", "departure", "gathering", "programme", "state"),
        sa.Column("going", sa.JSON(), nullable=False),
        *_texts("hosts", "host_view", "findings"),
        sa.Column("told", sa.JSON(), nullable=False),
        sa.Column("closed_at", sa.Integer(), nullable=True),
        sa.Column("signed_on", sa.Date(), nullable=True),
        sa.ForeignKeyConstraint(
            ["supervision"], [f"{PARENT}.id"], name=op.f("fk_field_visit_supervision")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_field_visit")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_field_visit_day"), "field_visit", ["day"], unique=False)
    op.create_index(
        op.f("ix_field_visit_supervision"), "field_visit", ["supervision"], unique=False
    )


def _migrate_field_visit_device() -> None:
    op.create_table(
        "field_visit_device",
        sa.Column("id", sa.Text(), nullable=False),
        sa.Column("visit", sa.Integer(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("name", sa.Text(), nullable=False),
        sa.Column("waiting", sa.Integer(), nullable=False),
        sa.Column("finished", sa.Boolean(), nullable=False),
        sa.Column("seen_at", sa.BigInteger(), nullable=False),
        sa.ForeignKeyConstraint(
            ["visit"], ["field_visit.id"], name=op.f("fk_field_visit_device_visit")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_field_visit_device")),
    )
    op.create_index(
        op.f("ix_field_visit_device_visit"), "field_visit_device", ["visit"], unique=False
    )


def _migrate_field_visit_entry() -> None:
    op.create_table(
        "field_visit_entry",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("visit", sa.Integer(), nullable=False),
        *_texts("person", "key", "name", "kind", "site", "text"),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("photo", sa.Text(), nullable=True),
        sa.Column("small", sa.Text(), nullable=True),
        sa.Column("removed", sa.Boolean(), nullable=False),
        sa.Column("omitted", sa.Boolean(), nullable=False),
        _file("photo"),
        _file("small"),
        sa.ForeignKeyConstraint(
            ["visit"], ["field_visit.id"], name=op.f("fk_field_visit_entry_visit")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_field_visit_entry")),
        sa.UniqueConstraint(
            "visit", "person", "key", name=op.f("uq_field_visit_entry_visit_person_key")
        ),
        sqlite_autoincrement=True,
    )


def _texts(*names: str) -> list[sa.Column[str]]:
    return [sa.Column(name, sa.Text(), nullable=False) for name in names]


def _file(name: str) -> sa.ForeignKeyConstraint:
    key = op.f(f"fk_field_visit_entry_{name}")
    return sa.ForeignKeyConstraint([name], ["file.digest"], name=key)
