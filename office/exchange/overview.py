"""The lists of what has come and gone by the axis, and what of it waits for the clerk."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from db.engine import write
from hub.catalogue import text
from hub.clock import hall_time
from office.exchange.arriving import DOCUMENTS
from office.exchange.deciding import URGENCY
from office.exchange.edxml.statuses import StatusCode
from office.exchange.queueing import QUEUED, wake
from office.exchange.tables import PATH, State, copies, inbox, link, outbox
from office.kit.rendering import show
from office.kit.rights import actor_of, may
from office.kit.today import Todo
from office.kit.written import id_in
from office.outgoing.sending import Delivery, with_delivery
from office.outgoing.tables import outgoing
from office.registers.books import count_of
from office.registers.rights import KEEP

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask

SHOWN = 50
TO_DECIDE = inbox.c.state.in_((State.WAITING, State.UNREADABLE)) | (
    inbox.c.recall == StatusCode.RECALL_ASKED
)
WAITING = select(inbox).where(TO_DECIDE).order_by(inbox.c.priority.desc(), inbox.c.id)
_NEWEST = select(inbox).order_by(inbox.c.id.desc())
_LEFT = ~QUEUED & (outbox.c.paper.is_not(None) | outbox.c.fault.is_not(None))
_LEFT_OUT = select(copies.c.paper).where(copies.c.hindrance.is_not(None), copies.c.status == "")
UNDELIVERED = select(outgoing).where(outgoing.c.id.in_(_LEFT_OUT), with_delivery(Delivery.UNSENT))
VIEWS = {
    "waiting": WAITING,
    "decided": _NEWEST.where(inbox.c.state.in_((*DOCUMENTS, State.ASIDE)), ~TO_DECIDE),
    "queued": select(outbox).where(QUEUED).order_by(outbox.c.id),
    "sent": select(outbox).where(_LEFT).order_by(outbox.c.id.desc()),
    "all": _NEWEST,
}


def moment(at: int) -> str:
    return f"{hall_time(at):%H:%M %d/%m/%Y}"


def link_of(connection: Connection) -> dict[str, Any]:
    """Return what the macro `away` says."""
    known = connection.execute(select(link)).mappings().first() or dict.fromkeys(link.c.keys())
    busy = not known["polled_at"] or known["polled_at"] != known["reached_at"]
    return {**known, "busy": busy, "queued": count_of(connection, outbox, QUEUED)}


def page(ask: Ask) -> Response:
    view = next((it for it in VIEWS if it == ask.query.get("view")), "waiting")
    counted = {it: select(func.count()).select_from(VIEWS[it].subquery()) for it in VIEWS}
    with ask.site.office.connect() as connection:
        counts = {it: connection.execute(counted[it]).scalar_one() for it in VIEWS}
        pages = max(-(-counts[view] // SHOWN), 1)
        number = min(max(id_in(ask.query.get("page", "1")), 1), pages)
        rows = connection.execute(VIEWS[view].limit(SHOWN).offset((number - 1) * SHOWN)).all()
        values = {"link": link_of(connection), "first": connection.scalar(WAITING.limit(1))}
    values |= {"view": view, "counts": counts, "rows": rows, "sheet": number, "sheets": pages}
    values |= {"set_up": ask.site.doors.settings.exchanges, "urgencies": URGENCY}
    return show(ask, "exchange/list.html", 200, **values)


def poll_now(ask: Ask) -> Response:
    with write(ask.site.office) as connection:
        wake(connection)
    return ask.go(PATH)


def waiting(ask: Ask) -> int:
    with ask.site.office.connect() as connection:
        return count_of(connection, inbox, TO_DECIDE)


def today(ask: Ask) -> Iterator[Todo]:
    if not ask.site.doors.settings.exchanges or not may(actor_of(ask), KEEP, None):
        return
    say = partial(text, ask.here.language)
    with ask.site.office.connect() as connection:
        first, state = connection.execute(WAITING.limit(1)).first(), link_of(connection)
        undelivered = connection.execute(UNDELIVERED.order_by(outgoing.c.id).limit(SHOWN)).all()
    todo = partial(Todo, act=say("registers.open"))
    if first:
        title, day = say("exchange.todo", count=waiting(ask)), hall_time(first.arrived_at).date()
        yield todo(title=title, path=f"{PATH}/in/{first.id}", detail=first.subject, due=day)
    for one in undelivered:
        title = say("exchange.todo_unsent", code=one.notation)
        yield todo(title=title, path=f"{PATH}/out/{one.id}")
    if state["away_since"]:
        title = say("exchange.away", since=moment(state["away_since"]))
        yield todo(title=title, path=PATH, detail=say("exchange.away_kept", count=state["queued"]))
