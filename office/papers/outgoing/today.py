"""The outgoing register's to-dos for a clerk. `signing` adds those for signed papers."""

from collections.abc import Collection, Iterator
from datetime import date
from functools import partial

from sqlalchemy import Connection, func, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.council.deadlines.calculator import load_deadlines
from office.council.deadlines.rules import last_day
from office.kit.rights import actor_of, may
from office.kit.today import Todo
from office.papers.outgoing.operations import State
from office.papers.outgoing.queries import heading_of, hidden
from office.papers.outgoing.recipients import Delivery, with_delivery
from office.papers.outgoing.tables import outgoing
from office.papers.registers.books import OUT, count_of
from office.papers.registers.permissions import KEEP


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield one to-do for each kind of chore, linked to the paper that has waited longest."""
    if not may(actor_of(request), KEEP, None):
        return
    chores = {
        "number": outgoing.c.state == State.ENTERED,
        "scan": (outgoing.c.state == State.NUMBERED) & outgoing.c.by_hand,
        "send": with_delivery(Delivery.UNSENT),
        "refused": with_delivery(Delivery.REFUSED),
    }
    t = partial(text, request.user.language)
    counted = select(
        *outgoing.c["id", "notation", "series", "title", "day"], func.count().over().label("papers")
    )
    oldest = counted.where(~hidden(request)).order_by(outgoing.c.id).limit(1)
    for chore, which in chores.items():
        if row := request.db.execute(oldest.where(which)).first():
            yield Todo(
                title=t(f"outgoing.todo_{chore}", count=row.papers),
                path=f"{OUT}/{row.id}",
                act=t("registers.open"),
                detail=f"{row.notation} {heading_of(row.series, row.title)}".strip(),
                due=row.day and _next_working_day(request.db, row.day),
            )


def _next_working_day(connection: Connection, day: date) -> date:
    """Return the last day for sending a paper that was issued on a day."""
    return last_day(day, 1, working=True, works=load_deadlines(connection).works)


def waiting(request: PageRequest, besides: Collection[int] = ()) -> int:
    """Count the papers that wait for a number or a scan, or that a recipient has refused.

    The menu shows the count. The ids in `besides` are left out.
    """
    if not may(actor_of(request), KEEP, None):
        return 0
    ready = outgoing.c.state.in_((State.SIGNED, State.ENTERED, State.NUMBERED))
    return count_of(
        request.db,
        outgoing,
        ready | with_delivery(Delivery.REFUSED),
        ~hidden(request),
        outgoing.c.id.not_in(besides),
    )
