"""Today's reception for the office, and a delegate's next day of it."""

from __future__ import annotations

from datetime import time, timedelta
from functools import partial
from typing import TYPE_CHECKING

from sqlalchemy import func, select

from hub.catalogue import text
from hub.clock import localtime
from office.kit.rights import actor_of, may
from office.kit.today import Todo
from office.letters.permissions import KEEP
from office.letters.reception import schedule
from office.letters.reception.paths import DAYS, OWN
from office.letters.reception.rules import State
from office.letters.reception.tables import days, visits

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import RowMapping

    from hub.web.requests import PageRequest

AHEAD = timedelta(days=14)
OPEN = visits.c.state.in_((State.WAITING, State.CALLED))


def waiting(request: PageRequest) -> int:
    counted = select(func.count()).select_from(visits.join(days))
    with request.site.office.connect() as connection:
        return (
            connection.scalar(counted.where(OPEN, days.c.day <= localtime(request.now).date())) or 0
        )


def today(request: PageRequest) -> Iterator[Todo]:
    """A day that is over stays until each of its visitors is in the register or noted absent."""
    now, keeps = localtime(request.now).date(), may(actor_of(request), KEEP, None)
    own = (days.c.person == request.session.person) & days.c.day.between(now, now + AHEAD)
    unfinished = (days.c.day < now) & days.c.id.in_(select(visits.c.day).where(OPEN))
    count = select(func.count()).where(visits.c.day == days.c.id, OPEN).scalar_subquery()
    query = select(days, count.label("waiting")).order_by(*schedule.IN_ORDER)
    query = query.where(schedule.HELD, own | unfinished | (days.c.day == now) if keeps else own)
    with request.site.office.connect() as connection:
        rows = connection.execute(query).mappings().all()
    for row in rows:
        if keeps and row["day"] <= now:
            yield _todo(request, row, "queue" if row["waiting"] else "today", f"{DAYS}/{row['id']}")
        elif row["person"] == request.session.person:
            yield _todo(request, row, "own", OWN)


def _todo(request: PageRequest, row: RowMapping, kind: str, path: str) -> Todo:
    t = partial(text, request.user.language)
    return Todo(
        title=t(f"reception.todo_{kind}", count=row["waiting"]),
        detail=f"{row['starts']}–{row['ends']} · {row['place']}",
        path=path,
        act=t("reception.see_own" if kind == "own" else "reception.open_day"),
        due=row["day"],
        hour=time.fromisoformat(row["starts"]),
        appointment=True,
        until=time.fromisoformat(row["ends"]),
        urgent=kind == "queue" and row["day"] == request.today,
    )
