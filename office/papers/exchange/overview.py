"""The lists of what has come and gone by the axis, and what of it waits for the clerk."""

from collections.abc import Iterator
from functools import partial
from typing import NamedTuple

from sqlalchemy import Connection, func, select
from starlette.responses import Response

from db.engine import write
from hub.catalogue import text
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.database.records import fetch_all, fetch_first
from office.kit.formats import parse_id
from office.kit.paging import paginate
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.kit.text import format_timestamp
from office.kit.today import Todo
from office.papers.exchange.decisions import URGENCY
from office.papers.exchange.dispatch import resolve_unconfirmed
from office.papers.exchange.edxml.statuses import StatusCode
from office.papers.exchange.inbox import DOCUMENTS
from office.papers.exchange.outbox import DELAYED, QUEUED, UNCONFIRMED, wake
from office.papers.exchange.store import find_link
from office.papers.exchange.tables import (
    PATH,
    Fault,
    InboxMessage,
    OutboxMessage,
    State,
    copies,
    inbox,
    outbox,
)
from office.papers.outgoing.recipients import Delivery, with_delivery
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.registers.books import count_of
from office.papers.registers.permissions import KEEP

SHOWN = 50
TO_DECIDE = inbox.c.state.in_((State.WAITING, State.UNREADABLE)) | (
    inbox.c.recall == StatusCode.RECALL_ASKED
)
WAITING = select(inbox).where(TO_DECIDE).order_by(inbox.c.priority.desc(), inbox.c.id)
_NEWEST = select(inbox).order_by(inbox.c.id.desc())
_LEFT = ~QUEUED & (
    outbox.c.paper.is_not(None) | (outbox.c.topic != "") | outbox.c.fault.is_not(None)
)
_LEFT_OUT = select(copies.c.paper).where(copies.c.hindrance.is_not(None), copies.c.status == "")
VIEWS = {
    "waiting": WAITING,
    "decided": _NEWEST.where(inbox.c.state.in_((*DOCUMENTS, State.ASIDE)), ~TO_DECIDE),
    "queued": select(outbox).where(QUEUED).order_by(outbox.c.id),
    "sent": select(outbox).where(_LEFT).order_by(outbox.c.id.desc()),
    "all": _NEWEST,
}


class LinkSummary(NamedTuple):
    queued: int  # packages that wait to leave
    busy: bool = True  # a round is due or under way
    reached_at: int | None = None
    away_since: int | None = None
    fault: Fault | None = None
    listed_at: int | None = None
    list_fault: Fault | None = None


def link_of(connection: Connection) -> LinkSummary:
    state, queued = find_link(connection), count_of(connection, outbox, QUEUED, ~UNCONFIRMED)
    if state is None:
        return LinkSummary(queued)
    return LinkSummary(
        queued,
        busy=not state.polled_at or state.polled_at != state.reached_at,
        reached_at=state.reached_at,
        away_since=state.away_since,
        fault=state.fault,
        listed_at=state.listed_at,
        list_fault=state.list_fault,
    )


def page(request: PageRequest) -> Response:
    view = next((value for value in VIEWS if value == request.query.get("view")), "waiting")
    counted = {value: select(func.count()).select_from(VIEWS[value].subquery()) for value in VIEWS}
    counts = {value: request.db.execute(counted[value]).scalar_one() for value in VIEWS}
    rows, paginator = paginate(request.db, request, VIEWS[view], SHOWN)
    values = {"link": link_of(request.db), "first": request.db.scalar(WAITING.limit(1))}
    kind = OutboxMessage if view in ("queued", "sent") else InboxMessage
    packages = [kind.from_row(row) for row in rows]
    values |= {"view": view, "counts": counts, "rows": packages, "paginator": paginator}
    values |= {"set_up": request.site.auth.settings.exchanges, "urgencies": URGENCY}
    return render(request, "exchange/list.html", 200, **values)


def act(request: PageRequest) -> Response:
    """Record whether an unconfirmed package has arrived, or else start a round."""
    arrived = request.form.get("arrived")
    package = arrived or request.form.get("again")
    if not package:
        return poll_now(request)

    def work(tx: Change) -> bool:
        resolve_unconfirmed(tx, parse_id(package), arrived=bool(arrived))
        return True

    run_idempotent(request, work)
    return request.redirect(f"{PATH}?view=queued")


def poll_now(request: PageRequest) -> Response:
    """Start a round at once, in which delayed packages are tried again too."""
    with write(request.site.office) as connection:
        connection.execute(outbox.update().where(DELAYED).values(retry_at=None))
        wake(connection)
    return request.redirect(PATH)


def waiting(request: PageRequest) -> int:
    return count_of(request.db, inbox, TO_DECIDE)


def today(request: PageRequest) -> Iterator[Todo]:
    if not request.site.auth.settings.exchanges or not may(actor_of(request), KEEP, None):
        return
    t = partial(text, request.user.language)
    first, state = fetch_first(request.db, InboxMessage, WAITING.limit(1)), link_of(request.db)
    unsent = select(outgoing).where(outgoing.c.id.in_(_LEFT_OUT), with_delivery(Delivery.UNSENT))
    undelivered = fetch_all(request.db, OutgoingPaper, unsent.order_by(outgoing.c.id).limit(SHOWN))
    delayed = count_of(request.db, outbox, DELAYED, ~UNCONFIRMED, outbox.c.about.is_(None))
    unconfirmed = count_of(request.db, outbox, UNCONFIRMED)
    todo = partial(Todo, act=t("registers.open"))
    if first:
        title, day = t("exchange.todo", count=waiting(request)), localtime(first.arrived_at).date()
        yield todo(title=title, path=f"{PATH}/in/{first.id}", detail=first.subject, due=day)
    for paper in undelivered:
        title = t("exchange.todo_unsent", code=paper.notation)
        yield todo(title=title, path=f"{PATH}/out/{paper.id}")
    if unconfirmed:
        title = t("exchange.todo_unconfirmed", count=unconfirmed)
        yield todo(title=title, path=f"{PATH}?view=queued")
    if delayed:
        yield todo(title=t("exchange.todo_delayed", count=delayed), path=f"{PATH}?view=queued")
    if state.away_since:
        title = t("exchange.away", since=format_timestamp(state.away_since))
        detail = t("exchange.away_kept", count=state.queued) if state.queued else ""
        yield todo(title=title, path=PATH, detail=detail)
