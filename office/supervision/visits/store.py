"""Reads visits for those who may have them, and moves them on."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.meeting.people import Role
from office.kit.formats import parse_id
from office.kit.rights import actor_of
from office.kit.shortcuts import or_404
from office.supervision import permissions
from office.supervision.tables import supervisions
from office.supervision.visits.rules import State, require_step
from office.supervision.visits.tables import devices, entries, visits

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row, Select

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

PATH, OWN = f"{permissions.PATH}/visits", "/my/visits"
# Most of a delegation are delegates without a post, who have no page in the office.
WRITERS = permissions.READ.allowed | {Role.DELEGATE}
BLANK = {"state": State.OPEN, "hosts": "", "host_view": "", "findings": "", "told": {}}


def with_subject() -> Select[Any]:
    return select(visits, supervisions.c.title, supervisions.c.basis).join(supervisions)


def read(connection: Connection, id: int) -> Row[Any]:
    return or_404(connection.execute(with_subject().where(visits.c.id == id)).first())


def get_visit(connection: Connection, request: PageRequest) -> Row[Any]:
    """Return the visit `{id}`. Whoever passes the office's guard reads every supervision."""
    return read(connection, parse_id(request.path["id"]))


def keeps(connection: Connection, request: PageRequest, supervision: int) -> bool:
    return permissions.holds(connection, supervision, permissions.managed_by(actor_of(request)))


def get_managed_visit(connection: Connection, request: PageRequest) -> Row[Any]:
    row = get_visit(connection, request)
    if not keeps(connection, request, row.supervision):
        raise NotFound
    return row


def people_on(row: Row[Any]) -> list[str]:
    """Return those who go and have an account."""
    return [entry["person"] for entry in row.going if entry["person"]]


def writes(connection: Connection, request: PageRequest, row: Row[Any]) -> bool:
    """Say whether the user may write notes on a visit.

    Somebody who is taken off the delegation can still hand in what their device holds, but not
    somebody who has left the council.
    """
    person = request.session.person
    if not (request.user.roles & WRITERS or request.user.own_posts()):
        return False
    return (
        person in people_on(row)
        or permissions.holds(
            connection, row.supervision, permissions.worked_on_by(actor_of(request))
        )
        or bool(connection.scalar(select(devices.c.id).filter_by(visit=row.id, person=person)))
    )


def get_writable_visit(connection: Connection, request: PageRequest) -> Row[Any]:
    row = get_visit(connection, request)
    if not writes(connection, request, row):
        raise NotFound
    return row


def require_open(row: Row[Any]) -> None:
    if row.state != State.OPEN:
        raise UserError("visits.moved_on")


def move(tx: Change, row: Row[Any], to: State) -> None:
    today = localtime(tx.now).date()
    require_step(row.state, to, row.day, today)
    closed_at = row.closed_at
    if closed_at is None:
        closed_at = tx.connection.scalar(select(func.max(entries.c.id))) or 0
    tx.update(
        visits,
        row.id,
        state=to,
        closed_at=closed_at if to in (State.CLOSED, State.SIGNED) else None,
        signed_on=today if to is State.SIGNED else None,
    )


def title_of(language: str, row: Row[Any]) -> str:
    return text(language, "visits.at", place=row.place)
