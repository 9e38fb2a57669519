"""What waits for a letter, body by body, and whether a letter still says what is so."""

from __future__ import annotations

from datetime import date
from enum import StrEnum, auto
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import func, select

from office.kit.fingerprints import fingerprint_of
from office.outgoing.operations import UNISSUED
from office.outgoing.tables import outgoing
from office.petitions.rules import WITH_BODY, Level, State
from office.petitions.sending.tables import lines, transfers
from office.petitions.store import OWED_BY, OWN, overdue
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import ColumnElement, Connection, Row, RowMapping, Select

PATH = "/office/petitions/sending"
MOST = 300  # in one letter; the rest wait for the next
P = petitions.c
CENTRAL = P.level == Level.CENTRAL
BODILESS = OWN & (P.state == State.CLASSIFIED) & (P.body == "")  # as some come from a file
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
    query = select(lines.c.petition).select_from(lines.join(transfers).join(outgoing))
    query = query.where(ON_ITS_WAY, transfers.c.kind == kind)
    needs = P.state == State.CLASSIFIED if kind is Kind.TRANSFER else overdue(today)
    return OWN & needs & P.id.not_in(query) & (P.body != "")


def batches(connection: Connection, kind: Kind, today: date) -> list[Batch]:
    since = func.min(P.received if kind is Kind.TRANSFER else OWED_BY)
    query = select(func.min(P.id), P.body, P.unit, func.count(), since).where(waiting(kind, today))
    query = query.group_by(P.body, P.unit).order_by(func.min(P.body_order))
    return [
        Batch(kind, first, body, unit, central, count, day)
        for central in (False, True)
        for first, body, unit, count, day in connection.execute(
            query.where(CENTRAL if central else ~CENTRAL)
        )
    ]


def last_urged(connection: Connection, today: date) -> dict[str, Row[Any]]:
    """Return by body the latest issued letter that urges a petition which is still overdue."""
    query = select(lines.c.transfer).join(petitions).where(overdue(today), OWN)
    issued = letters().where(transfers.c.kind == Kind.URGING, outgoing.c.state == "issued")
    rows = connection.execute(issued.where(transfers.c.id.in_(query)).order_by(transfers.c.id))
    return {row.body: row for row in rows}


def rows_of(connection: Connection, kind: Kind, like: int, today: date) -> list[RowMapping]:
    """Return the batch of the body that has the petition `like`."""
    row = connection.execute(select(petitions).filter_by(id=like)).first()
    if row is None:
        return []
    same = waiting_for(kind, row.body, today, central=row.level == Level.CENTRAL)
    return list(connection.execute(same.filter_by(unit=row.unit).limit(MOST)).mappings())


def waiting_for(kind: Kind, body: str, today: date, *, central: bool) -> Select[Any]:
    query = select(petitions).filter_by(body=body).order_by(P.number)
    return query.where(CENTRAL if central else ~CENTRAL, waiting(kind, today))


def mark(row: Mapping[Any, Any]) -> str:
    """Stand for all that a letter says of a petition."""
    return fingerprint_of(
        [row[name] for name in ("text", "place", "body", "unit", "level", "helping")]
    )


def petitions_in_letter(connection: Connection, letter: int) -> list[RowMapping]:
    query = (
        select(petitions, lines.c.mark)
        .join_from(petitions, lines)
        .where(lines.c.transfer == letter)
    )
    return list(connection.execute(query.order_by(P.number)).mappings())


def is_outdated(kind: str, row: Mapping[Any, Any]) -> bool:
    """Say that a petition was changed, split, merged or answered since its letter was made."""
    states = (State.CLASSIFIED,) if kind == Kind.TRANSFER else WITH_BODY
    return row["state"] not in states or mark(row) != row["mark"]


def letters() -> Select[Any]:
    count = select(func.count()).where(lines.c.transfer == transfers.c.id).scalar_subquery()
    facts = outgoing.c["subject", "state", "notation", "day", "reason", "pdf", "docx", "signer"]
    return select(transfers, *facts, count.label("named")).join_from(transfers, outgoing)


def letter_of(connection: Connection, paper: int) -> Row[Any] | None:
    return connection.execute(letters().where(transfers.c.id == paper)).first()
