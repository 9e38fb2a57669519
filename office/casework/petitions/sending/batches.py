"""Finds the petitions that wait for a letter, body by body, and loads submitted letters."""

from collections.abc import Sequence
from datetime import date
from enum import StrEnum, auto
from typing import Any

from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, Select, func, select

from office.casework.petitions.merged import merged_into
from office.casework.petitions.personal_data import unchecked
from office.casework.petitions.rules import WITH_BODY, Level, State
from office.casework.petitions.sending.tables import Transfer, lines, transfers
from office.casework.petitions.store import OWED_BY, OWN, overdue
from office.casework.petitions.tables import Petition, petitions
from office.kit.database.records import fetch_all, fetch_first
from office.kit.fingerprints import fingerprint_of
from office.papers.outgoing.operations import UNISSUED
from office.papers.outgoing.tables import outgoing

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
    """The petitions of one body that one letter would name.

    `first` is their lowest id, which identifies the batch in URLs. `since` is their earliest day of
    receipt, or their earliest deadline for a letter that urges.
    """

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


class SubmittedLetter(Transfer, frozen=True):
    """A letter with the state and files of its outgoing paper. It names `named` petitions."""

    subject: str
    state: str
    notation: str
    day: date | None
    reason: str
    pdf: str | None
    docx: str | None
    signer: str
    named: int


class ListedPetition(Petition, frozen=True):
    """A petition in a letter. `has_changed` says that the letter would word it otherwise now."""

    has_changed: bool


def waiting(kind: Kind, today: date) -> ColumnElement[bool]:
    """Match the petitions that need a letter of this kind and are in none that awaits issue."""
    query = select(lines.c.petition).select_from(lines.join(transfers).join(outgoing))
    query = query.where(ON_ITS_WAY, transfers.c.kind == kind)
    needs = P.state == State.CLASSIFIED if kind is Kind.TRANSFER else overdue(today)
    return OWN & needs & P.id.not_in(query) & (P.body != "")


def batches(connection: Connection, kind: Kind, today: date) -> list[Batch]:
    """Group the waiting petitions by body. The batches for central bodies come last."""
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


def last_urged(connection: Connection, today: date) -> dict[str, SubmittedLetter]:
    """Return by body the latest issued letter that urges a petition which is still overdue."""
    query = select(lines.c.transfer).join(petitions).where(overdue(today), OWN)
    issued = select_letters().where(transfers.c.kind == Kind.URGING, outgoing.c.state == "issued")
    urging = issued.where(transfers.c.id.in_(query)).order_by(transfers.c.id)
    return {letter.body: letter for letter in fetch_all(connection, SubmittedLetter, urging)}


def list_batch(connection: Connection, kind: Kind, like: int, today: date) -> list[Petition]:
    """Return the waiting petitions of the same body as the petition `like`, at most `MOST`."""
    petition = fetch_first(connection, Petition, select(petitions).filter_by(id=like))
    if petition is None:
        return []
    same = waiting_for(kind, petition.body, today, central=petition.level == Level.CENTRAL)
    return fetch_all(connection, Petition, same.filter_by(unit=petition.unit).limit(MOST))


def waiting_for(kind: Kind, body: str, today: date, *, central: bool) -> Select[Any]:
    """Select the petitions that wait for a letter of this kind to one body."""
    query = select(petitions).filter_by(body=body).order_by(P.number)
    return query.where(CENTRAL if central else ~CENTRAL, waiting(kind, today))


def flagged_texts(kind: Kind, rows: Sequence[Petition]) -> list[str]:
    """Return the texts that need a tick before a letter takes them to their body.

    A line that was typed at a meeting has had no tick yet. An urging letter sends nothing new.
    """
    return unchecked(row.text for row in rows) if kind is Kind.TRANSFER else []


def marks(connection: Connection, rows: Sequence[Petition]) -> dict[int, str]:
    """Return by petition a fingerprint of all that a letter says about it."""
    merged = merged_into(connection, [row.id for row in rows])
    return {row.id: _mark(row, merged[row.id]) for row in rows}


def _mark(petition: Petition, merged: Sequence[Petition]) -> str:
    words = [petition.text, petition.place]
    route = [petition.body, petition.unit, petition.level, petition.helping]
    return fingerprint_of([*words, *route, *([row.text, row.place] for row in merged)])


def petitions_in_letter(connection: Connection, letter: int) -> list[ListedPetition]:
    query = select(petitions, lines.c.mark).join_from(petitions, lines)
    found = connection.execute(query.where(lines.c.transfer == letter).order_by(P.number)).all()
    now = marks(connection, [Petition.from_row(row) for row in found])
    return [
        ListedPetition.from_mapping({**row._mapping, "has_changed": row.mark != now[row.id]})
        for row in found
    ]


def is_outdated(kind: str, petition: ListedPetition) -> bool:
    """Return whether a petition was changed, split, merged or answered since its listing."""
    states = (State.CLASSIFIED,) if kind == Kind.TRANSFER else WITH_BODY
    return petition.state not in states or petition.has_changed


def select_letters() -> Select[Any]:
    count = select(func.count()).where(lines.c.transfer == transfers.c.id).scalar_subquery()
    facts = outgoing.c["subject", "state", "notation", "day", "reason", "pdf", "docx", "signer"]
    return select(transfers, *facts, count.label("named")).join_from(transfers, outgoing)


def find_letter(connection: Connection, paper: int) -> SubmittedLetter | None:
    return fetch_first(connection, SubmittedLetter, select_letters().where(transfers.c.id == paper))
