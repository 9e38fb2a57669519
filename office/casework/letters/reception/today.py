"""Lists receptions of citizens among the to-dos: today's for staff, and a delegate's next ones."""

from collections.abc import Iterator
from datetime import time, timedelta
from functools import partial

from sqlalchemy import func, select

from hub.catalogue import text
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.casework.letters.permissions import KEEP
from office.casework.letters.reception import schedule
from office.casework.letters.reception.paths import DAYS, OWN
from office.casework.letters.reception.rules import State
from office.casework.letters.reception.tables import ReceptionDay, days, visits
from office.kit.database.records import fetch_all
from office.kit.rights import actor_of, may
from office.kit.today import Todo

AHEAD = timedelta(days=14)
OPEN = visits.c.state.in_((State.WAITING, State.CALLED))


class _DayWithQueue(ReceptionDay, frozen=True):
    waiting: int  # visitors who wait or are being heard


def waiting(request: PageRequest) -> int:
    counted = select(func.count()).select_from(visits.join(days))
    return request.db.scalar(counted.where(OPEN, days.c.day <= localtime(request.now).date())) or 0


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield today's receptions for the office, and a host's own of the next two weeks.

    A day that is over stays until each of its visitors is in the register or noted absent.
    """
    now, keeps = localtime(request.now).date(), may(actor_of(request), KEEP, None)
    is_host = (days.c.person == request.session.person) & days.c.day.between(now, now + AHEAD)
    unfinished = (days.c.day < now) & days.c.id.in_(select(visits.c.day).where(OPEN))
    count = select(func.count()).where(visits.c.day == days.c.id, OPEN).scalar_subquery()
    query = select(days, count.label("waiting")).order_by(*schedule.IN_ORDER)
    concerns_user = is_host | unfinished | (days.c.day == now) if keeps else is_host
    query = query.where(schedule.HELD, concerns_user)
    receptions = fetch_all(request.db, _DayWithQueue, query)
    for reception in receptions:
        if keeps and reception.day <= now:
            yield _todo(
                request,
                reception,
                "queue" if reception.waiting else "today",
                f"{DAYS}/{reception.id}",
            )
        elif reception.person == request.session.person:
            yield _todo(request, reception, "own", OWN)


def _todo(request: PageRequest, reception: _DayWithQueue, kind: str, path: str) -> Todo:
    """Return the to-do of a reception.

    `kind` is "queue" if visitors wait, "today" if none do, and "own" for the day's host.
    """
    t = partial(text, request.user.language)
    return Todo(
        title=t(f"reception.todo_{kind}", count=reception.waiting),
        detail=f"{reception.starts}–{reception.ends} · {reception.place}",
        path=path,
        act=t("reception.see_own" if kind == "own" else "reception.open_day"),
        due=reception.day,
        hour=time.fromisoformat(reception.starts),
        appointment=True,
        until=time.fromisoformat(reception.ends),
        urgent=kind == "queue" and reception.day == request.today,
    )
