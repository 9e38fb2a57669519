"""Reads visits for those who may have them, and moves them on."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import Refused
from hub.meeting.people import Role
from office.kit.rights import actor_of
from office.kit.written import id_in
from office.supervision import rights
from office.supervision.tables import supervisions
from office.supervision.visits.rules import State, require_step
from office.supervision.visits.tables import devices, entries, visits

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row, Select

    from hub.web.asking import Ask
    from office.kit.changes import Change

PATH, OWN = f"{rights.PATH}/visits", "/my/visits"
# Most of a delegation are delegates without a post, who have no page in the office.
WRITERS = rights.READ.allowed | {Role.DELEGATE}
BLANK = {"state": State.OPEN, "hosts": "", "host_view": "", "findings": "", "told": {}}


def with_subject() -> Select[Any]:
    return select(visits, supervisions.c.title, supervisions.c.basis).join(supervisions)


def read(connection: Connection, id: int) -> Row[Any]:
    row = connection.execute(with_subject().where(visits.c.id == id)).first()
    if row is None:
        raise Refused("doors.no_page")
    return row


def asked(connection: Connection, ask: Ask) -> Row[Any]:
    """Return the visit `{id}`. Whoever passes the office's guard reads every supervision."""
    return read(connection, id_in(ask.path["id"]))


def keeps(connection: Connection, ask: Ask, supervision: int) -> bool:
    return rights.holds(connection, supervision, rights.kept_by(actor_of(ask)))


def kept(connection: Connection, ask: Ask) -> Row[Any]:
    row = asked(connection, ask)
    if not keeps(connection, ask, row.supervision):
        raise Refused("doors.no_page")
    return row


def people_on(row: Row[Any]) -> list[str]:
    """Return those who go and have an account."""
    return [one["person"] for one in row.going if one["person"]]


def writes(connection: Connection, ask: Ask, row: Row[Any]) -> bool:
    """Somebody who is taken off the delegation can still hand in what their device holds."""
    person = ask.session.person
    return (
        person in people_on(row)
        or rights.holds(connection, row.supervision, rights.worked_on_by(actor_of(ask)))
        or bool(connection.scalar(select(devices.c.id).filter_by(visit=row.id, person=person)))
    )


def written_on(connection: Connection, ask: Ask) -> Row[Any]:
    row = asked(connection, ask)
    if not writes(connection, ask, row):
        raise Refused("doors.no_page")
    return row


def require_open(row: Row[Any]) -> None:
    if row.state != State.OPEN:
        raise Refused("visits.moved_on")


def move(c: Change, row: Row[Any], to: State) -> None:
    today = hall_time(c.now).date()
    require_step(row.state, to, row.day, today)
    closed_at = row.closed_at
    if closed_at is None:
        closed_at = c.connection.scalar(select(func.max(entries.c.id))) or 0
    c.update(
        visits,
        row.id,
        state=to,
        closed_at=closed_at if to in (State.CLOSED, State.SIGNED) else None,
        signed_on=today if to is State.SIGNED else None,
    )


def title_of(language: str, row: Row[Any]) -> str:
    return text(language, "visits.at", place=row.place)
