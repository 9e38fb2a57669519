"""What visits put on "Việc hôm nay", for those who go and for whoever keeps the supervision."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from hub.catalogue import text
from office.kit.today import Todo
from office.supervision.tables import supervisions
from office.supervision.visits import records
from office.supervision.visits.overview import shown
from office.supervision.visits.rules import Hold, State
from office.supervision.visits.tables import visits
from office.supervision.visits.telling import GOING, HOST

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.web.asking import Ask
    from office.supervision.visits.overview import Shown

AHEAD, BACK = timedelta(days=14), timedelta(days=90)


def today(ask: Ask) -> Iterator[Todo]:
    near = records.with_subject().where(visits.c.day.between(ask.today - BACK, ask.today + AHEAD))
    near = near.where(visits.c.state != State.SIGNED).add_columns(supervisions.c.owner)
    person = ask.session.person
    with ask.site.office.connect() as connection:
        rows = connection.execute(near.order_by(visits.c.day)).all()
        own = [row for row in rows if row.owner == person or person in records.people_on(row)]
        found = shown(connection, ask, own) if own else []
    for one in found:
        yield from _to_go(ask, one)
        yield from _to_keep(ask, one) if one.row.owner == person else ()


def _to_go(ask: Ask, visit: Shown) -> Iterator[Todo]:
    row, holder = visit.row, visit.holders.get(ask.session.person)
    told = ask.session.person in row.told.get(GOING, {}).get("people", ())
    path = f"{records.OWN}/{row.id}"
    if visit.ahead and told and row.state == State.OPEN:
        yield _todo(ask, visit, "open", path, dated=True)
    elif holder and holder.hold in (Hold.HOLDS, Hold.UNHEARD) and row.state == State.OPEN:
        yield _todo(ask, visit, "send", path)


def _to_keep(ask: Ask, visit: Shown) -> Iterator[Todo]:
    if visit.owes(HOST) or visit.owes(GOING):
        yield _todo(ask, visit, "tell", visit.path)
    elif visit.look in ("drafting", "awaited", "closed"):
        act = "sign" if visit.look == "closed" else "close"
        yield _todo(ask, visit, act, visit.path, waiting=visit.look != "drafting")


def _todo(
    ask: Ask, visit: Shown, act: str, path: str, *, dated: bool = False, waiting: bool = False
) -> Todo:
    language, row = ask.here.language, visit.row
    return Todo(
        title=records.title_of(language, row),
        detail=text(language, f"visits.todo_{act}_about", when=visit.when, hour=row.departure),
        act=text(language, f"visits.todo_{act}"),
        path=path,
        due=row.day if dated else None,
        waiting=waiting,
    )
