"""The one way to add, change and read a petition."""

from datetime import date
from typing import Any, TypedDict, Unpack

from sqlalchemy import ColumnElement, Connection, func, select

from hub.web.requests import PageRequest
from office.casework.petitions.permissions import ANSWER
from office.casework.petitions.rules import (
    HAS_ANSWER,
    UNCOUNTED,
    WITH_BODY,
    Source,
    State,
    check_step,
    code_of,
    days_late,
)
from office.casework.petitions.tables import Petition, petitions
from office.kit.changes import Change
from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace_sql import in_workspace
from office.kit.database.records import fetch_all, fetch_first, get_or_404
from office.kit.derived_columns import derived_values, empty_text_values
from office.kit.formats import parse_id
from office.kit.numbering import take_number
from office.kit.rights import Actor, Policy, actor_of, permitted, require
from office.papers.outgoing.tables import OutgoingPaper, outgoing

PATH = "/office/petitions"
OWN = in_workspace(petitions)
COUNTED = petitions.c.state.not_in(UNCOUNTED) & OWN
LIVE = petitions.c.source != Source.ARCHIVE  # what today's lists, counters and reminders may name
OWED_BY = func.coalesce(petitions.c.due_again, petitions.c.due)


class PetitionDetails(TypedDict, total=False):
    """The columns that a new petition may leave out."""

    reference: str
    identity: str
    owner: str
    meeting: int | None
    round: str
    session: int | None
    commune: int | None
    place: str
    district: str
    field: str
    level: str
    body: str
    unit: int | None
    helping: str
    committee: str
    committee_unit: int | None
    transfer: int | None
    sent_on: date | None
    due: date | None
    due_again: date | None
    answered_on: date | None
    result: str
    result_due: date | None
    confirmation: str
    confirmed_on: date | None
    parent: int | None
    merged_into: int | None
    repeat_of: int | None
    workspace: str


class PetitionChanges(PetitionDetails, total=False):
    text: str
    received: date
    source: str
    state: str


def add(
    tx: Change,
    *,
    text: str,
    received: date,
    source: str,
    state: str = State.RECEIVED,
    **more: Unpack[PetitionDetails],
) -> int:
    """Insert a petition under the next number and return its id."""
    number = take_number(tx.connection, petitions.c.number)
    required = {"text": text, "received": received, "source": source, "state": state}
    row: dict[str, Any] = {**empty_text_values(petitions), "owner": tx.by.actor, **required, **more}
    row |= {"number": number, "code": code_of(number)}
    return int(tx.insert(petitions, **row | derived_values(petitions, row)))


def load_petition(connection: Connection, petition: int) -> Petition:
    """Return a petition, or raise NotFound. The caller checks the user's rights."""
    return get_or_404(connection, Petition, petition)


def amend(tx: Change, petition: int, /, **values: Unpack[PetitionChanges]) -> None:
    row = {**load_petition(tx.connection, petition).as_dict(), **values}
    tx.update(petitions, petition, **values, **derived_values(petitions, row))


def move(tx: Change, petition: int, state: State, /, **values: Unpack[PetitionDetails]) -> None:
    """Move a petition to another state, or raise UserError if that step is not allowed now.

    An archived petition becomes an ordinary imported one.
    """
    row = load_petition(tx.connection, petition)
    check_step(row.state, state)
    if row.source == Source.ARCHIVE:
        amend(tx, petition, state=state, source=Source.FILE, **values)
    else:
        amend(tx, petition, state=state, **values)


def sent_to(actor: Actor) -> ColumnElement[bool]:
    return permitted(actor, ANSWER, petitions) & petitions.c.state.in_((*WITH_BODY, *HAS_ANSWER))


@cached_sql
def overdue(today: date) -> ColumnElement[bool]:
    """Match the petitions whose answer is overdue. Archived ones never are."""
    return petitions.c.state.in_(WITH_BODY) & (today > OWED_BY) & LIVE


def late_by(petition: Petition, today: date) -> int:
    """Return by how many days the answer is overdue. It agrees with `overdue`."""
    owed_by = None if petition.source == Source.ARCHIVE else petition.due_again or petition.due
    return days_late(petition.state, owed_by, today)


def get_petition(connection: Connection, request: PageRequest, action: Policy) -> Petition:
    row = load_petition(connection, parse_id(request.path["id"]))
    require(actor_of(request), action, row)
    return row


def read_head(connection: Connection, petition: int) -> Petition:
    """Return the petition that this one was merged into, or else the petition itself."""
    row = load_petition(connection, petition)
    return load_petition(connection, row.merged_into) if row.merged_into else row


def list_petitions(connection: Connection, *conditions: ColumnElement[bool]) -> list[Petition]:
    """Return the petitions of any workspace that meet the conditions, in the order of entry."""
    query = select(petitions).where(*conditions).order_by(petitions.c.id)
    return fetch_all(connection, Petition, query)


def find_transfer_paper(connection: Connection, petition: Petition) -> OutgoingPaper | None:
    return fetch_first(connection, OutgoingPaper, select(outgoing).filter_by(id=petition.transfer))
