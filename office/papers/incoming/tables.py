"""The incoming register's tables. No paper is deleted, so no serial (số đến) is given twice."""

from collections.abc import Mapping
from datetime import date
from enum import StrEnum, auto
from typing import Any

from sqlalchemy import (
    JSON,
    Boolean,
    Column,
    ColumnElement,
    Date,
    Integer,
    Table,
    Text,
    UniqueConstraint,
)

from db.tables import office
from office.kit import citizen_words
from office.kit.database.records import Record
from office.kit.derived_columns import words_column
from office.kit.imports.draft import identity_of
from office.kit.rights import INSIDE, Policy
from office.papers.registers.permissions import OVERSEE

# Those who oversee the register read all papers. Others read those assigned to them.
READ = Policy(all=OVERSEE.all, mine=INSIDE, owner_column="assignee", unit_column=None)


class State(StrEnum):
    NEW = auto()
    ASSIGNED = auto()
    DONE = auto()
    RETURNED = auto()  # to its sender, or entered by mistake


def identity(values: Mapping[str, Any]) -> str:
    """Return the key by which duplicates are found: sender, date and notation.

    A paper without a notation has its title in that place.
    """
    return identity_of(("sender", "dated", "notation" if values["notation"] else "title"), values)


incoming = Table(
    "incoming_paper",
    office,
    Column("id", Integer, primary_key=True),
    Column("owner", Text, nullable=False),
    Column("year", Integer, nullable=False),
    Column("number", Integer, nullable=False),
    Column("serial", Text, nullable=False),  # số đến: the number, or "12a" from an older book
    Column("imported", Boolean, nullable=False),
    Column("arrived", Date, nullable=False),
    Column("sender", Text, nullable=False),
    Column("notation", Text, nullable=False),
    Column("dated", Date),
    Column("title", Text, nullable=False),
    Column("urgency", Text, nullable=False),
    Column("secrecy", Text, nullable=False),  # the clerk's word that it has none
    Column("note", Text, nullable=False),
    Column("state", Text, nullable=False, index=True),
    Column("handler", Text, nullable=False),  # as the register names them
    Column("assignee", Text, nullable=False, index=True),  # their account, if they have one
    Column("instruction", Text, nullable=False),
    Column("passed_on", Date),
    Column("due", Date),
    Column("receipt", Text, nullable=False),
    Column("outcome", Text, nullable=False),
    words_column("serial", "sender", "notation", "title", "handler", "note"),
    Column(
        "identity",
        Text,
        nullable=False,
        index=True,
        info={"derive": identity, "named_by": ("sender", "notation", "dated")},
    ),
    UniqueConstraint("year", "serial"),
    sqlite_autoincrement=True,
)


class IncomingPaper(Record, frozen=True):
    stored_in = incoming

    id: int
    owner: str
    year: int
    number: int
    serial: str
    imported: bool
    arrived: date
    sender: str
    notation: str
    dated: date | None
    title: str
    urgency: str
    secrecy: str
    note: str
    state: str
    handler: str
    assignee: str
    instruction: str
    passed_on: date | None
    due: date | None
    receipt: str
    outcome: str


# Not logged: what a job has found of an attached PDF's signatures.
checks = Table(
    "incoming_check",
    office,
    Column("digest", Text, primary_key=True),
    Column("report", JSON, nullable=False),
)


def overdue(today: date) -> ColumnElement[bool]:
    """Match the papers that are not dealt with, and whose present deadline has passed."""
    return incoming.c.state.in_((State.NEW, State.ASSIGNED)) & (incoming.c.due < today)


# The law keeps this register. It is not searched either, since it may enter a denunciation.
citizen_words.exempt(incoming, "sender", "title", "note", "instruction", "outcome")
