"""The page that sends a paper over the axis, and shows how far each body has come with it."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from msgspec.structs import replace
from sqlalchemy import Connection, func, select
from starlette.responses import Response

from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.confirm import confirm_action, read_reason
from office.kit.database.records import fetch_all, fetch_first
from office.kit.files.content import send_file
from office.kit.formats import parse_id, to_iso_date
from office.kit.rendering import render
from office.papers.exchange import operations
from office.papers.exchange.decisions import URGENCY
from office.papers.exchange.edxml.messages import (
    Business,
    DocumentReference,
    Organ,
    Purpose,
    Replaced,
)
from office.papers.exchange.levels import ALL_COMMUNES, communes_of
from office.papers.exchange.outbox import DELAYED
from office.papers.exchange.overview import link_of
from office.papers.exchange.receipts import (
    SentCopy,
    copies_of,
    has_failed,
    holders_among,
    is_accepted,
    is_recallable,
    is_stopped,
    is_unknown,
)
from office.papers.exchange.status import statuses_of
from office.papers.exchange.store import list_incoming
from office.papers.exchange.tables import (
    InboxMessage,
    ListedBody,
    OutboxMessage,
    State,
    copies,
    inbox,
    listed,
    outbox,
)
from office.papers.outgoing.closed import rests_on_closed
from office.papers.outgoing.queries import get_paper, heading_of, hidden
from office.papers.outgoing.recipients import deliveries_of
from office.papers.outgoing.store import find_paper
from office.papers.outgoing.tables import OutgoingPaper, outgoing

OFFERED = 200  # of the latest documents, as the one that is answered, replaced or revoked
_DELAY = select(outbox.c.last_failure).where(DELAYED).order_by(outbox.c.id).limit(1)


def offer(connection: Connection, request: PageRequest, paper: OutgoingPaper) -> dict[str, Any]:
    """Return the template values for sending a paper, and for showing how far it has got.

    `plan` has the bodies that it would go to now, and `hindered` the reason if it may not be sent.
    """
    settings, sent = request.site.auth.settings, copies_of(connection, paper.id)
    hindered, plan = operations.why_not_sendable(connection, paper), operations.Plan()
    language = request.user.language
    if settings.exchanges and not hindered:
        today = localtime(request.now).date()
        reachable = operations.reachable_organs(connection, settings)
        plan = operations.plan_for(
            connection, paper.id, settings.exchange_organ_id, today, language, reachable
        )
    lines, link = deliveries_of(connection, [paper.id]), link_of(connection)
    communes = {row.code for row in communes_of(connection)}
    has_communes = communes <= {*plan.to, *(row.organ for row in sent)} or any(
        line.name == ALL_COMMUNES for line in lines[paper.id]
    )
    return {
        "set_up": settings.exchanges,
        "communes": 0 if has_communes else len(communes),
        "plan": plan,
        "hindered": hindered,
        "is_closed": rests_on_closed(connection, paper.id),
        "standing": statuses_of(connection, lines, language)[paper.id],
        "unmended": _still_unlisted(connection, sent, plan, link.listed_at or 0),
        "urgencies": URGENCY,
        **_grouped_copies(sent),
        **_files(connection, request, paper),
        "link": link,
        "delay": connection.scalar(_DELAY.filter_by(code=paper.notation, about=None)),
    } | (_choices(connection, request) if plan.to and not sent else {})


def _grouped_copies(sent: Sequence[SentCopy]) -> dict[str, Any]:
    return {
        "copies": sent,
        "accepted": sum(map(is_accepted, sent)),
        "failed": [copy for copy in sent if has_failed(copy)],
        "unknown": [copy for copy in sent if is_unknown(copy)],
        "holders": holders_among(sent),
        "recallable": [copy for copy in sent if is_recallable(copy) and not has_failed(copy)],
        "stopped": [copy for copy in sent if is_stopped(copy)],
        "lines": {line for copy in sent if not has_failed(copy) for line in copy.lines},
    }


def _still_unlisted(
    connection: Connection, sent: Sequence[SentCopy], plan: operations.Plan, listed_at: int
) -> list[str]:
    """Return the names of bodies for which sending again would probably fail again.

    The axis did not know their identifier, and our copy of its list still lacks it or is no newer
    than that attempt.
    """
    again = [copy for copy in sent if is_unknown(copy) and copy.organ in plan.to]
    theirs = select(listed.c.code).where(listed.c.code.in_([copy.organ for copy in again]))
    known = set(connection.scalars(theirs)) if again else set()
    return [copy.name for copy in again if copy.organ not in known or listed_at <= copy.queued_at]


def _files(connection: Connection, request: PageRequest, paper: OutgoingPaper) -> dict[str, Any]:
    """Return the template values for a paper's files, and which of them are ticked.

    A file that was left out of the last package stays unticked.
    """
    newest = select(outbox).filter_by(paper=paper.id).order_by(outbox.c.id.desc()).limit(1)
    files, last = (
        operations.files_of(connection, paper),
        fetch_first(connection, OutboxMessage, newest),
    )
    ticked = request.form_lists.get("file") or (
        dict(last.files) | operations.files_of(connection, paper, last.queued_at) if last else files
    )
    return {"files": files, "last": last, "ticked": {*ticked, paper.pdf}}


def file(request: PageRequest) -> Response:
    sent = select(outbox.c.files).filter_by(paper=get_paper(request.db, request).id)
    names = {digest: name for files in request.db.scalars(sent) for digest, name in files}
    if (digest := request.path["file"]) not in names:
        raise NotFound
    return send_file(request, digest, names[digest])


def _choices(connection: Connection, request: PageRequest) -> dict[str, Any]:
    sent = select(outgoing).where(outgoing.c.id.in_(select(copies.c.paper)), ~hidden(request))
    ours = fetch_all(connection, OutgoingPaper, sent.order_by(outgoing.c.id.desc()).limit(OFFERED))
    accepted = select(inbox).filter_by(state=State.ACCEPTED).order_by(inbox.c.id.desc())
    theirs = fetch_all(connection, InboxMessage, accepted.limit(OFFERED))
    earlier = [(row.id, f"{row.notation} {row.title[:60]}") for row in ours]
    return {
        "replaces": earlier,
        "revokes": earlier,
        "answers": [(row.id, f"{row.code} {row.sender_name}") for row in theirs],
    }


def page(request: PageRequest, refusal: UserError | None = None) -> Response:
    paper = get_paper(request.db, request)
    values: dict[str, Any] = {"paper": paper, "axis": offer(request.db, request, paper)}
    theirs = listed.c.code.in_([entry.organ for entry in values["axis"]["failed"]])
    refusing = fetch_all(request.db, ListedBody, select(listed).where(theirs))
    values["phones"] = {row.code: row.phone for row in refusing}
    hours = select(func.min(outbox.c.ended_at), func.max(outbox.c.ended_at))
    left = hours.filter_by(paper=paper.id).where(outbox.c.fault.is_(None))
    values["first_left"], values["last_left"] = request.db.execute(left).one()
    values |= {"typed": request.form, "following": "following" in request.query}
    return render(request, "exchange/out.html", refusal=refusal, **values)


def send(request: PageRequest) -> Response:
    settings, council = request.site.auth.settings, request.site.council()

    def work(tx: Change) -> bool:
        if not settings.exchanges:
            raise UserError("exchange.not_set_up")
        paper, us = get_paper(tx.connection, request), Organ(settings.exchange_organ_id, council)
        if rests_on_closed(tx.connection, paper.id) and "disclose" not in request.form:
            raise UserError("exchange.closed_unconfirmed")
        files, terms = request.form_lists.get("file", ()), _terms(tx.connection, request)
        operations.send(
            tx, paper, us, files, terms, operations.reachable_organs(tx.connection, settings)
        )
        return True

    try:
        run_idempotent(request, work)
    except UserError as error:
        return page(request, error)
    return request.redirect(request.user.path)


def update(request: PageRequest) -> Response:
    def work(tx: Change) -> bool:
        paper, terms = get_paper(tx.connection, request), _terms(tx.connection, request)
        operations.update(
            tx, paper, request.form_lists.get("file", ()), terms, read_reason(request)
        )
        return True

    try:
        run_idempotent(request, work)
    except UserError as error:
        return update_page(request, error)
    return request.redirect(request.user.path.rpartition("/")[0])


def update_page(request: PageRequest, error: UserError | None = None) -> Response:
    paper = get_paper(request.db, request)
    axis, sent = offer(request.db, request, paper), operations.as_sent(request.db, paper.id)
    if axis["hindered"] or not (sent and axis["holders"]):
        return page(request, axis["hindered"] or UserError("exchange.nobody"))
    due = f"{sent.due:%d/%m/%Y}" if sent.due else ""
    values = {"typed": request.form or {"due": due, "urgency": URGENCY[sent.priority]}}
    return render(request, "exchange/update.html", paper=paper, axis=axis, refusal=error, **values)


def _terms(connection: Connection, request: PageRequest) -> operations.Terms:
    raw_value, urgency = to_iso_date(request.form.get("due", "")), request.form.get("urgency", "")
    due = date.fromisoformat(raw_value) if raw_value else None
    if due and due < localtime(request.now).date():
        raise UserError("exchange.due_passed")
    answered, replaced = (
        parse_id(request.form.get(value) or "0") for value in ("answers", "replaces")
    )
    theirs = list_incoming(connection, inbox.c.id == answered, inbox.c.state == State.ACCEPTED)
    cited = (
        DocumentReference(organ=row.sender, code=row.code, id=row.document, issued=row.issued)
        for row in theirs
    )
    old = copies_of(connection, replaced)
    named = tuple(Replaced(row.document, tuple(entry.organ for entry in old)) for row in old[:1])
    terms = operations.Terms(
        due=due,
        priority=URGENCY.index(urgency) if urgency in URGENCY else 0,
        answers=tuple(cited),
        business=Business(purpose=Purpose.REPLACE if old else Purpose.NEW, replaces=named),
    )
    if not (revoked := parse_id(request.form.get("revokes") or "0")):
        return terms
    if answered or replaced:
        raise UserError("exchange.revokes_only")
    answers = (_cite_sent(connection, request, revoked),)
    return replace(terms, answers=answers, business=Business(purpose=Purpose.REVOKE))


def _cite_sent(connection: Connection, request: PageRequest, paper: int) -> DocumentReference:
    """Return a reference to one of our papers. Refuse if it is hidden or was never sent."""
    cited = find_paper(connection, paper, ~hidden(request))
    if not cited or not (sent := copies_of(connection, paper)):
        raise UserError("outgoing.moved_on")
    return DocumentReference(code=cited.notation, id=sent[0].document, issued=cited.day)


def recall(request: PageRequest) -> Response:
    paper = get_paper(request.db, request)
    about = f"{paper.notation} {heading_of(paper.series, paper.title)}"
    return confirm_action(
        request,
        "exchange.recall",
        about,
        lambda tx, reason: operations.recall(tx, paper, reason),
        subjects=[paper.subject],
    )
