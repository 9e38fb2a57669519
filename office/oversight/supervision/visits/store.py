"""Loads a supervision's field visits, checks who may use them, and changes their state."""

from collections.abc import Callable, Sequence
from typing import Any

from sqlalchemy import Connection, Select, func, select

from hub.auth.posts import Post
from hub.catalogue import text
from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.meeting.people import Role
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.database.records import fetch_first
from office.kit.formats import parse_id
from office.kit.rights import actor_of
from office.kit.shortcuts import or_404
from office.oversight.supervision import permissions
from office.oversight.supervision.store import check_open, load_supervision
from office.oversight.supervision.tables import supervisions
from office.oversight.supervision.visits.rules import State, require_step
from office.oversight.supervision.visits.tables import (
    PRESENT_STATE,
    FieldVisit,
    devices,
    entries,
    visits,
)

PATH, OWN = f"{permissions.PATH}/visits", "/my/visits"
# Most of a delegation are delegates without a post, who have no page in the office.
WRITERS = permissions.READ.allowed | {Role.DELEGATE}
BLANK = {"state": State.OPEN, "hosts": "", "host_view": "", "findings": "", "told": {}}


class Visit(FieldVisit, frozen=True):
    title: str
    basis: str


def select_visits() -> Select[Any]:
    stored = (column for column in visits.c if column is not visits.c.state)
    columns = *stored, PRESENT_STATE.label("state"), supervisions.c.title, supervisions.c.basis
    return select(*columns).join_from(visits, supervisions)


def load_visit(connection: Connection, id: int) -> Visit:
    return or_404(fetch_first(connection, Visit, select_visits().where(visits.c.id == id)))


def get_visit(connection: Connection, request: PageRequest) -> Visit:
    """Return the visit in the address. Whoever passes the office's guard may read all."""
    return load_visit(connection, parse_id(request.path["id"]))


def keeps(connection: Connection, request: PageRequest, supervision: int) -> bool:
    return permissions.matches(connection, supervision, permissions.managed_by(actor_of(request)))


def get_managed_visit(connection: Connection, request: PageRequest) -> Visit:
    visit = get_visit(connection, request)
    if not keeps(connection, request, visit.supervision):
        raise NotFound
    return visit


def people_on(visit: FieldVisit) -> list[str]:
    """Return those who go and have an account."""
    return [member["person"] for member in visit.going if member["person"]]


def is_in_council(roles: frozenset[Role], posts: Callable[[], Sequence[Post]]) -> bool:
    """Return whether somebody still has a role or a post. Posts are loaded only if needed."""
    return bool(roles & WRITERS or posts())


def writes(request: PageRequest, visit: Visit) -> bool:
    """Return whether the user may write notes on a visit.

    Somebody who is taken off the delegation can still hand in what their device holds, but not
    somebody who has left the council.
    """
    person = request.session.person
    if not is_in_council(request.user.roles, request.user.own_posts):
        return False
    if person in people_on(visit):
        return True
    works_on = permissions.worked_on_by(actor_of(request))
    if permissions.matches(request.db, visit.supervision, works_on):
        return True
    own_devices = select(devices.c.id).filter_by(visit=visit.id, person=person)
    return bool(request.db.scalar(own_devices))


def get_writable_visit(request: PageRequest) -> Visit:
    visit = get_visit(request.db, request)
    if not writes(request, visit):
        raise NotFound
    return visit


def require_open(visit: Visit) -> None:
    if visit.state != State.OPEN:
        raise UserError("visits.moved_on")


def move(tx: Change, visit: Visit, to: State) -> None:
    """Move a visit to another state. Closing it fixes which entries its record holds."""
    today = localtime(tx.now).date()
    require_step(visit.state, to, visit.day, today)
    if visit.state == State.CANCELLED:
        check_open(load_supervision(tx.connection, visit.supervision))
    closed_at = visit.closed_at
    if closed_at is None:
        closed_at = tx.connection.scalar(select(func.max(entries.c.id))) or 0
    tx.update(
        visits,
        visit.id,
        state=to,
        closed_at=closed_at if to in (State.CLOSED, State.SIGNED) else None,
        signed_on=today if to is State.SIGNED else None,
    )


def title_of(language: str, visit: FieldVisit) -> str:
    return text(language, "visits.at", place=visit.place)
