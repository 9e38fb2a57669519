"""What waits for a letter, body by body, and whether a letter still says what is so."""

from __future__ import annotations

from datetime import date
from enum import StrEnum, auto
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import func, select

from office.kit.form_marks import mark_of
from office.outgoing.flow import UNISSUED
from office.outgoing.tables import outgoing
from office.petitions.records import OWED_BY, overdue
from office.petitions.rules import WITH_BODY, Level, State
from office.petitions.sending.tables import contacts, lines, transfers
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import ColumnElement, Connection, Row, RowMapping, Select

PATH = "/office/petitions/sending"
MOST = 300  # in one letter; the rest wait for the next
P = petitions.c
CENTRAL = P.level == Level.CENTRAL
BODILESS = (P.state == State.CLASSIFIED) & (P.body == "")  # as some come from a file
ON_ITS_WAY = outgoing.c.state.in_(UNISSUED)


class Kind(StrEnum):
    TRANSFER = auto()
    URGING = auto()


class Batch(Struct, frozen=True):
    """The petitions of one body that one letter would name; `first` stands for it in addresses."""

    kind: Kind
    first: int
    body: str
    unit: int | None
    central: bool
    count: int
    since: date | None

    @property
    def path(self) -> str:
        return f"{PATH}/new/{self.kind}/{self.first}"


def waiting(kind: Kind, today: date) -> ColumnElement[bool]:
    """Say of a petition that it needs such a letter, and that none is on its way."""
    held = select(lines.c.petition).select_from(lines.join(transfers).join(outgoing))
    held = held.where(ON_ITS_WAY, transfers.c.kind == kind)
    needs = P.state == State.CLASSIFIED if kind is Kind.TRANSFER else overdue(today)
    return needs & P.id.not_in(held) & (P.body != "")


def batches(connection: Connection, kind: Kind, today: date) -> list[Batch]:
    since = func.min(P.received if kind is Kind.TRANSFER else OWED_BY)
    found = select(func.min(P.id), P.body, P.unit, func.count(), since).where(waiting(kind, today))
    found = found.group_by(P.body, P.unit).order_by(func.min(P.body_order))
    return [
        Batch(kind, first, body, unit, central, count, day)
        for central in (False, True)
        for first, body, unit, count, day in connection.execute(
            found.where(CENTRAL if central else ~CENTRAL)
        )
    ]


def last_urged(connection: Connection, today: date) -> dict[str, Row[Any]]:
    """Return by body the latest issued letter that urges a petition which is still overdue."""
    named = select(lines.c.transfer).join(petitions).where(overdue(today))
    issued = letters().where(transfers.c.kind == Kind.URGING, outgoing.c.state == "issued")
    found = connection.execute(issued.where(transfers.c.id.in_(named)).order_by(transfers.c.id))
    return {one.body: one for one in found}


def rows_of(connection: Connection, kind: Kind, like: int, today: date) -> list[RowMapping]:
    """Return the batch of the body that has the petition `like`."""
    one = connection.execute(select(petitions).filter_by(id=like)).first()
    if one is None:
        return []
    same = select(petitions).filter_by(body=one.body, unit=one.unit)
    same = same.where(CENTRAL if one.level == Level.CENTRAL else ~CENTRAL, waiting(kind, today))
    return list(connection.execute(same.order_by(P.number).limit(MOST)).mappings())


def mark(row: Mapping[Any, Any]) -> str:
    """Stand for all that a letter says of a petition."""
    return mark_of([row[name] for name in ("text", "place", "body", "unit", "level", "helping")])


def named_in(connection: Connection, letter: int) -> list[RowMapping]:
    named = (
        select(petitions, lines.c.mark)
        .join_from(petitions, lines)
        .where(lines.c.transfer == letter)
    )
    return list(connection.execute(named.order_by(P.number)).mappings())


def is_outdated(kind: str, row: Mapping[Any, Any]) -> bool:
    """Say that a petition was changed, split, merged or answered since its letter was made."""
    states = (State.CLASSIFIED,) if kind == Kind.TRANSFER else WITH_BODY
    return row["state"] not in states or mark(row) != row["mark"]


def letters() -> Select[Any]:
    count = select(func.count()).where(lines.c.transfer == transfers.c.id).scalar_subquery()
    facts = outgoing.c["state", "notation", "day", "reason", "pdf", "docx", "signer"]
    return select(transfers, *facts, count.label("named")).join_from(transfers, outgoing)


def letter_of(connection: Connection, paper: int) -> Row[Any] | None:
    return connection.execute(letters().where(transfers.c.id == paper)).first()


def address_of(connection: Connection, name: str) -> str:
    return connection.scalar(select(contacts.c.address).filter_by(name=name)) or ""
