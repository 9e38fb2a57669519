"""Add reception."""

from typing import Any

import sqlalchemy as sa
from alembic import op

depends_on = ["letters/0001_add_letters"]


def upgrade() -> None:
    _migrate_reception_day()
    _migrate_reception_visit()
    op.create_index(op.f("ix_reception_visit_letter"), "reception_visit", ["letter"], unique=False)
    op.create_index(op.f("ix_reception_visit_state"), "reception_visit", ["state"], unique=False)
    op.create_index(op.f("ix_reception_visit_writer"), "reception_visit", ["writer"], unique=False)
    _migrate_reception_entry()
    _migrate_reception_recording()


def _migrate_reception_day() -> None:
    op.create_table(
        "reception_day",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        *_texts("starts", "ends", "kind", "place", "points", "note", "person", "host"),
        sa.Column("cancelled", sa.Boolean(), nullable=False),
        sa.Column("uid", sa.Text(), nullable=False),
        sa.Column("sequence", sa.Integer(), nullable=False),
        sa.Column("changed_at", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_reception_day")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_reception_day_day"), "reception_day", ["day"], unique=False)


def _migrate_reception_visit() -> None:
    op.create_table(
        "reception_visit",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("day", sa.Integer(), nullable=False),
        sa.Column("ticket", sa.Integer(), nullable=False),
        sa.Column("writer", sa.Integer(), nullable=False),
        *_texts("hour", "kind", "subject", "said", "papers", "body", "result"),
        sa.Column("people", sa.Integer(), nullable=False),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("called_at", sa.BigInteger(), nullable=True),
        *_texts("point", "consent"),
        sa.Column("consent_at", sa.BigInteger(), nullable=True),
        sa.Column("letter", sa.Integer(), nullable=True),
        *_limit(),
        _refers("day", "reception_day.id", "fk_reception_visit_day"),
        _refers("letter", "letter.id", "fk_reception_visit_letter"),
        _refers("writer", "letter_writer.id", "fk_reception_visit_writer"),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_reception_visit")),
        sa.UniqueConstraint("day", "ticket", name=op.f("uq_reception_visit_day_ticket")),
        sqlite_autoincrement=True,
    )


def _migrate_reception_entry() -> None:
    op.create_table(
        "reception_entry",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("number", sa.Integer(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("visit", sa.Integer(), nullable=False),
        sa.Column("writer", sa.Integer(), nullable=False),
        *_texts("owner", "host", "kind", "subject", "result", "body"),
        sa.Column("people", sa.Integer(), nullable=False),
        sa.Column("letter", sa.Integer(), nullable=True),
        sa.Column("corrects", sa.Integer(), nullable=True),
        *_texts("reason", "words"),
        _refers("corrects", "reception_entry.id", "fk_reception_entry_corrects"),
        _refers("letter", "letter.id", "fk_reception_entry_letter"),
        _refers("visit", "reception_visit.id", "fk_reception_entry_visit"),
        _refers("writer", "letter_writer.id", "fk_reception_entry_writer"),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_reception_entry")),
        sa.UniqueConstraint("corrects", name=op.f("uq_reception_entry_corrects")),
        sa.UniqueConstraint("year", "number", name=op.f("uq_reception_entry_year_number")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_reception_entry_visit"), "reception_entry", ["visit"], unique=False)


def _migrate_reception_recording() -> None:
    op.create_table(
        "reception_recording",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("visit", sa.Integer(), nullable=False),
        sa.Column("file", sa.Text(), nullable=False),
        sa.Column("name", sa.LargeBinary(), nullable=False),
        sa.Column("type", sa.Text(), nullable=False),
        sa.Column("size", sa.BigInteger(), nullable=False),
        sa.Column("added_at", sa.BigInteger(), nullable=False),
        sa.Column("removed", sa.Boolean(), nullable=False),
        _refers("file", "file.digest", "fk_reception_recording_file"),
        _refers("visit", "reception_visit.id", "fk_reception_recording_visit"),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_reception_recording")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_reception_recording_file"), "reception_recording", ["file"], unique=False
    )
    op.create_index(
        op.f("ix_reception_recording_visit"), "reception_recording", ["visit"], unique=False
    )


def _texts(*names: str) -> list[sa.Column[str]]:
    return [sa.Column(name, sa.Text(), nullable=False) for name in names]


def _refers(column: str, to: str, name: str) -> sa.ForeignKeyConstraint:
    return sa.ForeignKeyConstraint([column], [to], name=op.f(name))


def _limit() -> list[sa.Column[Any]]:
    return [
        sa.Column("due", sa.Date(), nullable=True),
        sa.Column("due_from", sa.Date(), nullable=True),
        sa.Column("due_days", sa.Integer(), nullable=True),
        sa.Column("due_working", sa.Boolean(), nullable=True),
        sa.Column("due_basis", sa.Text(), nullable=False),
    ]
