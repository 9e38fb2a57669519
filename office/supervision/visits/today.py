"""What visits put on "Việc hôm nay", for those who go and for whoever keeps the supervision."""

from __future__ import annotations

from datetime import date, timedelta
from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace_sql import in_workspace
from office.kit.today import Todo
from office.supervision.tables import supervisions
from office.supervision.visits import store
from office.supervision.visits.notifications import GOING, HOST
from office.supervision.visits.overview import build_visit_views
from office.supervision.visits.rules import Hold, State
from office.supervision.visits.tables import visits

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Select

    from hub.web.requests import PageRequest
    from office.supervision.visits.overview import VisitView

AHEAD, BACK = timedelta(days=14), timedelta(days=90)


@cached_sql
def _unsigned_near(day: date) -> Select[Any]:
    near = store.with_subject().where(visits.c.day.between(day - BACK, day + AHEAD))
    near = near.where(visits.c.state != State.SIGNED, in_workspace(supervisions)).add_columns(
        supervisions.c.owner
    )
    return near.order_by(visits.c.day)


def today(request: PageRequest) -> Iterator[Todo]:
    person = request.session.person
    with request.site.office.connect() as connection:
        rows = connection.execute(_unsigned_near(request.today)).all()
        own = [row for row in rows if row.owner == person or person in store.people_on(row)]
        visit_views = build_visit_views(connection, request, own) if own else []
    for visit_view in visit_views:
        yield from _to_go(request, visit_view)
        yield from _to_keep(request, visit_view) if visit_view.row.owner == person else ()


def _to_go(request: PageRequest, visit: VisitView) -> Iterator[Todo]:
    row, holder = visit.row, visit.holders.get(request.session.person)
    told = request.session.person in row.told.get(GOING, {}).get("people", ())
    path = f"{store.OWN}/{row.id}"
    if visit.ahead and told and row.state == State.OPEN:
        yield _todo(request, visit, "open", path, dated=True)
    elif holder and holder.hold in (Hold.HOLDS, Hold.UNHEARD) and row.state == State.OPEN:
        yield _todo(request, visit, "send", path)


def _to_keep(request: PageRequest, visit: VisitView) -> Iterator[Todo]:
    if visit.owes(HOST) or visit.owes(GOING):
        yield _todo(request, visit, "tell", visit.path, dated=True)
    elif visit.look in ("drafting", "awaited", "closed"):
        action = "sign" if visit.look == "closed" else "close"
        yield _todo(request, visit, action, visit.path, waiting=visit.look != "drafting")


def _todo(
    request: PageRequest,
    visit: VisitView,
    action: str,
    path: str,
    *,
    dated: bool = False,
    waiting: bool = False,
) -> Todo:
    language, row = request.user.language, visit.row
    return Todo(
        title=store.title_of(language, row),
        detail=text(language, f"visits.todo_{action}_about", when=visit.when, hour=row.departure),
        act=text(language, f"visits.todo_{action}"),
        path=path,
        due=row.day if dated else None,
        waiting=waiting,
    )
