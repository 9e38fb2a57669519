"""What the outgoing register asks of a clerk today. Signed papers wait on the page that seals."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import text
from office.kit.rights import actor_of, may
from office.kit.today import Todo
from office.outgoing.flow import State
from office.outgoing.reading import heading_of, hidden
from office.outgoing.sending import Delivery, with_delivery
from office.outgoing.tables import outgoing
from office.registers.books import OUT, count_of
from office.registers.rights import KEEP

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.web.asking import Ask

CHORES = {
    "number": outgoing.c.state == State.ENTERED,
    "scan": outgoing.c.state == State.NUMBERED,
    "send": with_delivery(Delivery.UNSENT),
    "refused": with_delivery(Delivery.REFUSED),
}


def today(ask: Ask) -> Iterator[Todo]:
    """Yield one line for each kind of chore, which leads to the paper that has waited longest."""
    if not may(actor_of(ask), KEEP, None):
        return
    say, seen = partial(text, ask.here.language), ~hidden(ask)
    with ask.site.office.connect() as connection:
        for chore, which in CHORES.items():
            if count := count_of(connection, outgoing, which, seen):
                oldest = select(outgoing).where(which, seen).order_by(outgoing.c.id).limit(1)
                row = connection.execute(oldest).one()
                yield Todo(
                    title=say(f"outgoing.todo_{chore}", count=count),
                    path=f"{OUT}/{row.id}",
                    act=say("registers.open"),
                    detail=f"{row.notation} {heading_of(row.series, row.title)}".strip(),
                    due=row.day,
                )


def waiting(ask: Ask) -> int:
    """Count for the navigation the papers that wait for a number or a scan, or have come back."""
    if not may(actor_of(ask), KEEP, None):
        return 0
    ready = outgoing.c.state.in_((State.SIGNED, State.ENTERED, State.NUMBERED))
    with ask.site.office.connect() as connection:
        return count_of(connection, outgoing, ready | CHORES["refused"], ~hidden(ask))
