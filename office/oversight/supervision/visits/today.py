"""To-dos about field visits, for those who go and for whoever entered the supervision."""

from collections.abc import Iterator
from datetime import date, timedelta
from typing import Any

from sqlalchemy import Select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace_sql import in_workspace
from office.kit.database.records import fetch_all
from office.kit.today import Todo
from office.oversight.supervision.tables import supervisions
from office.oversight.supervision.visits import store
from office.oversight.supervision.visits.notifications import GOING, HOST
from office.oversight.supervision.visits.overview import VisitView, build_visit_views
from office.oversight.supervision.visits.rules import DeviceState, State
from office.oversight.supervision.visits.store import Visit
from office.oversight.supervision.visits.tables import visits

AHEAD, BACK = timedelta(days=14), timedelta(days=90)


class _OwnedVisit(Visit, frozen=True):
    owner: str  # who entered its supervision


@cached_sql
def _unsigned_near(day: date) -> Select[Any]:
    """Select the visits of the last and the coming weeks whose record is not signed."""
    near = store.select_visits().where(visits.c.day.between(day - BACK, day + AHEAD))
    near = near.where(visits.c.state != State.SIGNED, in_workspace(supervisions)).add_columns(
        supervisions.c.owner
    )
    return near.order_by(visits.c.day)


def today(request: PageRequest) -> Iterator[Todo]:
    person = request.session.person
    near = fetch_all(request.db, _OwnedVisit, _unsigned_near(request.today))
    own = [stored for stored in near if stored.owner == person or person in store.people_on(stored)]
    visit_views = build_visit_views(request, own) if own else []
    for stored, visit_view in zip(own, visit_views, strict=True):
        if store.is_in_council(request.user.roles, request.user.own_posts):
            yield from _member_todos(request, visit_view)
        yield from _owner_todos(request, visit_view) if stored.owner == person else ()


def _member_todos(request: PageRequest, visit: VisitView) -> Iterator[Todo]:
    stored, holder = visit.stored, visit.holders.get(request.session.person)
    was_notified = request.session.person in stored.told.get(GOING, {}).get("people", ())
    path = f"{store.OWN}/{stored.id}"
    if visit.ahead and was_notified and stored.state == State.OPEN:
        yield _todo(request, visit, "open", path, dated=True)
    elif (
        holder
        and holder.state in (DeviceState.HOLDS, DeviceState.UNHEARD)
        and stored.state == State.OPEN
    ):
        yield _todo(request, visit, "send", path)


def _owner_todos(request: PageRequest, visit: VisitView) -> Iterator[Todo]:
    if visit.owes(HOST) or visit.owes(GOING):
        yield _todo(request, visit, "tell", visit.path, dated=True)
    elif visit.status in ("drafting", "awaited", "closed"):
        action = "sign" if visit.status == "closed" else "close"
        yield _todo(request, visit, action, visit.path, waiting=visit.status != "drafting")


def _todo(
    request: PageRequest,
    visit: VisitView,
    action: str,
    path: str,
    *,
    dated: bool = False,
    waiting: bool = False,
) -> Todo:
    """Build a visit's to-do. `action` chooses its words; `dated` makes it due that day."""
    language, stored = request.user.language, visit.stored
    return Todo(
        title=store.title_of(language, stored),
        detail=text(
            language, f"visits.todo_{action}_about", when=visit.when, hour=stored.departure
        ),
        act=text(language, f"visits.todo_{action}"),
        path=path,
        due=stored.day if dated else None,
        waiting=waiting,
    )
