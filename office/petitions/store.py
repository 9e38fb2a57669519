"""The one way to add, change and read a petition."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace_sql import in_workspace
from office.kit.derived_columns import derived_values, empty_text_values
from office.kit.formats import parse_id
from office.kit.rights import actor_of, permitted, require
from office.kit.shortcuts import get_row_or_404
from office.petitions.permissions import ANSWER
from office.petitions.rules import (
    HAS_ANSWER,
    UNCOUNTED,
    WITH_BODY,
    Source,
    State,
    check_step,
    code_of,
)
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import ColumnElement, Connection, RowMapping

    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.kit.rights import Actor, Policy

PATH = "/office/petitions"
OWN = in_workspace(petitions)
COUNTED = petitions.c.state.not_in(UNCOUNTED) & OWN
LIVE = petitions.c.source != Source.ARCHIVE  # what today's lists, counters and reminders may name
OWED_BY = func.coalesce(petitions.c.due_again, petitions.c.due)


def add(tx: Change, *, text: str, received: date, source: str, **more: Any) -> int:
    """Give a petition the next number; `more` are further columns."""
    number = (tx.connection.scalar(select(func.max(petitions.c.number))) or 0) + 1
    said = {"text": text, "received": received, "source": source}
    row = empty_text_values(petitions) | {
        "owner": tx.by.actor,
        "state": State.RECEIVED,
        **said,
        **more,
    }
    row |= {"number": number, "code": code_of(number)}
    return int(tx.insert(petitions, **row | derived_values(petitions, row)))


def read(connection: Connection, petition: int) -> RowMapping:
    return get_row_or_404(connection, petitions, petition)


def amend(tx: Change, petition: int, /, **values: Any) -> None:
    """Set columns, and those that follow from them."""
    row = read(tx.connection, petition)
    tx.update(petitions, petition, **values, **derived_values(petitions, {**row, **values}))


def move(tx: Change, petition: int, state: State, /, **values: Any) -> None:
    """Take a step, unless a colleague has taken another meanwhile. It wakes an archived one."""
    row = read(tx.connection, petition)
    check_step(row["state"], state)
    if row["source"] == Source.ARCHIVE:
        values["source"] = Source.FILE
    amend(tx, petition, state=state, **values)


def sent_to(actor: Actor) -> ColumnElement[bool]:
    """What a body may see: its own, and nothing that the office has yet to send."""
    return permitted(actor, ANSWER, petitions) & petitions.c.state.in_((*WITH_BODY, *HAS_ANSWER))


@cached_sql
def overdue(today: date) -> ColumnElement[bool]:
    return petitions.c.state.in_(WITH_BODY) & (today > OWED_BY) & LIVE


def get_petition(connection: Connection, request: PageRequest, action: Policy) -> RowMapping:
    row = read(connection, parse_id(request.path["id"]))
    require(actor_of(request), action, row)
    return row
