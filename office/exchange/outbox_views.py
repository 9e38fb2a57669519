"""The press that sends a paper, and the page that shows how far each body has come with it."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace
from sqlalchemy import func, select

from hub.clock import localtime
from hub.errors import NotFound, UserError
from office.exchange import operations
from office.exchange.decisions import URGENCY
from office.exchange.edxml.messages import Business, DocumentReference, Organ, Purpose, Replaced
from office.exchange.levels import ALL_COMMUNES, communes_of
from office.exchange.outbox import DELAYED
from office.exchange.overview import link_of
from office.exchange.receipts import (
    copies_of,
    has_failed,
    holders_among,
    is_accepted,
    is_recallable,
    is_stopped,
    is_unknown,
)
from office.exchange.status import delivery_statuses
from office.exchange.tables import State, copies, inbox, listed, outbox
from office.kit.acts import run_idempotent
from office.kit.confirm import confirm_action, read_reason
from office.kit.files.content import send_file
from office.kit.formats import parse_id, to_iso_date
from office.kit.rendering import render
from office.outgoing.queries import get_paper, heading_of, hidden
from office.outgoing.recipients import deliveries_of
from office.outgoing.tables import outgoing

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

OFFERED = 200  # of the latest documents, as the one that is answered, replaced or revoked
_DELAY = select(outbox.c.last_failure).where(DELAYED).order_by(outbox.c.id).limit(1)


def offer(connection: Connection, request: PageRequest, paper: Row[Any]) -> dict[str, Any]:
    """Return what the macro `sending` draws, here and on the paper's page in the register."""
    settings, sent = request.site.auth.settings, copies_of(connection, paper.id)
    hindered, plan = operations.hindrance(connection, paper), operations.Plan()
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
        "standing": delivery_statuses(connection, lines, language)[paper.id],
        "unmended": _unmended(connection, sent, plan, link["listed_at"] or 0),
        "urgencies": URGENCY,
        **_sorted(sent),
        **_files(connection, request, paper),
        "link": link,
        "delay": connection.scalar(_DELAY.filter_by(code=paper.notation, about=None)),
    } | (_choices(connection, request) if plan.to and not sent else {})


def _sorted(sent: Sequence[Row[Any]]) -> dict[str, Any]:
    return {
        "copies": sent,
        "accepted": sum(map(is_accepted, sent)),
        "failed": [row for row in sent if has_failed(row)],
        "unknown": [row for row in sent if is_unknown(row)],
        "holders": holders_among(sent),
        "recallable": [row for row in sent if is_recallable(row) and not has_failed(row)],
        "stopped": [row for row in sent if is_stopped(row)],
        "lines": {line for row in sent if not has_failed(row) for line in row.lines},
    }


def _unmended(
    connection: Connection, sent: Sequence[Row[Any]], plan: operations.Plan, listed_at: int
) -> list[str]:
    """Name the bodies that would go again under an identifier which the axis still lacks."""
    again = [row for row in sent if is_unknown(row) and row.organ in plan.to]
    theirs = select(listed.c.code).where(listed.c.code.in_([row.organ for row in again]))
    known = set(connection.scalars(theirs)) if again else set()
    return [row.name for row in again if row.organ not in known or listed_at <= row.queued_at]


def _files(connection: Connection, request: PageRequest, paper: Row[Any]) -> dict[str, Any]:
    newest = select(outbox).filter_by(paper=paper.id).order_by(outbox.c.id.desc()).limit(1)
    files, last = operations.files_of(connection, paper), connection.execute(newest).first()
    ticked = request.form_lists.get("file") or (
        dict(last.files) | operations.files_of(connection, paper, last.queued_at) if last else files
    )
    return {"files": files, "last": last, "ticked": {*ticked, paper.pdf}}


def file(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        sent = select(outbox.c.files).filter_by(paper=get_paper(connection, request).id)
        names = {digest: name for files in connection.scalars(sent) for digest, name in files}
    if (digest := request.path["file"]) not in names:
        raise NotFound
    return send_file(request, digest, names[digest])


def _choices(connection: Connection, request: PageRequest) -> dict[str, Any]:
    sent = select(outgoing).where(outgoing.c.id.in_(select(copies.c.paper)), ~hidden(request))
    ours = connection.execute(sent.order_by(outgoing.c.id.desc()).limit(OFFERED)).all()
    accepted = select(inbox).filter_by(state=State.ACCEPTED).order_by(inbox.c.id.desc())
    theirs = connection.execute(accepted.limit(OFFERED)).all()
    earlier = [(row.id, f"{row.notation} {row.title[:60]}") for row in ours]
    return {
        "replaces": earlier,
        "revokes": earlier,
        "answers": [(row.id, f"{row.code} {row.sender_name}") for row in theirs],
    }


def page(request: PageRequest, refusal: UserError | None = None) -> Response:
    with request.site.office.connect() as connection:
        paper = get_paper(connection, request)
        values: dict[str, Any] = {"paper": paper, "axis": offer(connection, request, paper)}
        theirs = listed.c.code.in_([entry.organ for entry in values["axis"]["failed"]])
        refusing = connection.execute(select(listed).where(theirs))
        values["phones"] = {row.code: row.phone for row in refusing}
        hours = select(func.min(outbox.c.ended_at), func.max(outbox.c.ended_at))
        left = hours.filter_by(paper=paper.id).where(outbox.c.fault.is_(None))
        values["first_left"], values["last_left"] = connection.execute(left).one()
    values |= {"typed": request.form, "following": "following" in request.query}
    return render(request, "exchange/out.html", refusal=refusal, **values)


def send(request: PageRequest) -> Response:
    settings, council = request.site.auth.settings, request.site.council()

    def work(tx: Change) -> bool:
        if not settings.exchanges:
            raise UserError("exchange.not_set_up")
        paper, us = get_paper(tx.connection, request), Organ(settings.exchange_organ_id, council)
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
    with request.site.office.connect() as connection:
        paper = get_paper(connection, request)
        axis, sent = offer(connection, request, paper), operations.as_sent(connection, paper.id)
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
    theirs = connection.execute(select(inbox).filter_by(id=answered, state=State.ACCEPTED)).all()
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
    row = connection.execute(select(outgoing).filter_by(id=paper).where(~hidden(request))).first()
    if not row or not (sent := copies_of(connection, paper)):
        raise UserError("outgoing.moved_on")
    return DocumentReference(code=row.notation, id=sent[0].document, issued=row.day)


def recall(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        paper = get_paper(connection, request)
    about = f"{paper.notation} {heading_of(paper.series, paper.title)}"
    return confirm_action(
        request,
        "exchange.recall",
        about,
        lambda tx, reason: operations.recall(tx, paper, reason),
        subjects=[paper.subject],
    )
