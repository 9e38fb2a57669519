"""The press that sends a paper, and the page that shows how far each body has come with it."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.exchange import sending
from office.exchange.deciding import URGENCY
from office.exchange.edxml.messages import Business, Cited, Organ, Purpose, Replaced
from office.exchange.following import (
    copies_of,
    has_failed,
    holders_among,
    is_accepted,
    is_stopped,
    is_unknown,
)
from office.exchange.overview import link_of
from office.exchange.standing import standings
from office.exchange.tables import State, copies, inbox, listed, outbox
from office.kit.acts import act_once
from office.kit.files.content import send_file
from office.kit.rendering import show
from office.kit.written import id_in, iso_day
from office.outgoing.reading import asked_paper, heading_of, hidden
from office.outgoing.sending import deliveries_of
from office.outgoing.tables import outgoing
from office.registers.asking import ask_first, reason_in

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

OFFERED = 200  # of the latest documents, as the one that is answered or replaced


def offer(connection: Connection, ask: Ask, paper: Row[Any]) -> dict[str, Any]:
    """Return what the macro `sending` draws, here and on the paper's page in the register."""
    settings, sent = ask.site.doors.settings, copies_of(connection, paper.id)
    hindered, plan = sending.hindrance(connection, paper), sending.Plan()
    language = ask.here.language
    if settings.exchanges and not hindered:
        today = hall_time(ask.now).date()
        plan = sending.plan_for(connection, paper.id, settings.exchange_organ_id, today, language)
    lines, link = deliveries_of(connection, [paper.id]), link_of(connection)
    return {
        "set_up": settings.exchanges,
        "plan": plan,
        "hindered": hindered,
        "standing": standings(connection, lines, language)[paper.id],
        "unmended": _unmended(connection, sent, plan, link["listed_at"] or 0),
        "urgencies": URGENCY,
        **_sorted(sent),
        **_files(connection, ask, paper),
        "link": link,
    } | (_choices(connection, ask) if plan.to and not sent else {})


def _sorted(sent: Sequence[Row[Any]]) -> dict[str, Any]:
    return {
        "copies": sent,
        "accepted": sum(map(is_accepted, sent)),
        "failed": [it for it in sent if has_failed(it)],
        "unknown": [it for it in sent if is_unknown(it)],
        "holders": holders_among(sent),
        "stopped": [it for it in sent if is_stopped(it)],
        "lines": {line for it in sent if not has_failed(it) for line in it.lines},
    }


def _unmended(
    connection: Connection, sent: Sequence[Row[Any]], plan: sending.Plan, listed_at: int
) -> list[str]:
    """Name the bodies that would go again under an identifier which the axis still lacks."""
    again = [it for it in sent if is_unknown(it) and it.organ in plan.to]
    theirs = select(listed.c.code).where(listed.c.code.in_([it.organ for it in again]))
    known = set(connection.scalars(theirs)) if again else set()
    return [it.name for it in again if it.organ not in known or listed_at <= it.queued_at]


def _files(connection: Connection, ask: Ask, paper: Row[Any]) -> dict[str, Any]:
    newest = select(outbox).filter_by(paper=paper.id).order_by(outbox.c.id.desc()).limit(1)
    files, last = sending.files_of(connection, paper), connection.execute(newest).first()
    ticked = ask.ticked.get("file") or (
        dict(last.files) | sending.files_of(connection, paper, last.queued_at) if last else files
    )
    return {"files": files, "last": last, "ticked": {*ticked, paper.pdf}}


def file(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        sent = select(outbox.c.files).filter_by(paper=asked_paper(connection, ask).id)
        names = {digest: name for files in connection.scalars(sent) for digest, name in files}
    if (digest := ask.path["file"]) not in names:
        raise Refused("doors.no_page")
    return send_file(ask, digest, names[digest])


def _choices(connection: Connection, ask: Ask) -> dict[str, Any]:
    sent = select(outgoing).where(outgoing.c.id.in_(select(copies.c.paper)), ~hidden(ask))
    ours = connection.execute(sent.order_by(outgoing.c.id.desc()).limit(OFFERED)).all()
    accepted = select(inbox).filter_by(state=State.ACCEPTED).order_by(inbox.c.id.desc())
    theirs = connection.execute(accepted.limit(OFFERED)).all()
    return {
        "replaces": [(it.id, f"{it.notation} {it.title[:60]}") for it in ours],
        "answers": [(it.id, f"{it.code} {it.sender_name}") for it in theirs],
    }


def page(ask: Ask, refusal: Refused | None = None) -> Response:
    with ask.site.office.connect() as connection:
        paper = asked_paper(connection, ask)
        values: dict[str, Any] = {"paper": paper, "axis": offer(connection, ask, paper)}
        theirs = listed.c.code.in_([it.organ for it in values["axis"]["failed"]])
        refusing = connection.execute(select(listed).where(theirs))
        values["phones"] = {it.code: it.phone for it in refusing}
        hours = select(func.min(outbox.c.ended_at), func.max(outbox.c.ended_at))
        left = hours.filter_by(paper=paper.id).where(outbox.c.fault.is_(None))
        values["first_left"], values["last_left"] = connection.execute(left).one()
    values |= {"typed": ask.form, "following": "following" in ask.query}
    return show(ask, "exchange/out.html", 400 if refusal else 200, refusal=refusal, **values)


def send(ask: Ask) -> Response:
    settings, council = ask.site.doors.settings, ask.site.council()

    def work(c: Change) -> bool:
        if not settings.exchanges:
            raise Refused("exchange.not_set_up")
        paper, us = asked_paper(c.connection, ask), Organ(settings.exchange_organ_id, council)
        sending.send(c, paper, us, ask.ticked.get("file", ()), _terms(c.connection, ask))
        return True

    try:
        act_once(ask, work)
    except Refused as refusal:
        return page(ask, refusal)
    return ask.go(ask.here.path)


def update(ask: Ask) -> Response:
    def work(c: Change) -> bool:
        paper, terms = asked_paper(c.connection, ask), _terms(c.connection, ask)
        sending.update(c, paper, ask.ticked.get("file", ()), terms, reason_in(ask))
        return True

    try:
        act_once(ask, work)
    except Refused as refusal:
        return update_page(ask, refusal)
    return ask.go(ask.here.path.rpartition("/")[0])


def update_page(ask: Ask, refusal: Refused | None = None) -> Response:
    with ask.site.office.connect() as connection:
        paper = asked_paper(connection, ask)
        axis, sent = offer(connection, ask, paper), sending.as_sent(connection, paper.id)
    if axis["hindered"] or not (sent and axis["holders"]):
        return page(ask, axis["hindered"] or Refused("exchange.nobody"))
    due = f"{sent.due:%d/%m/%Y}" if sent.due else ""
    values = {"typed": ask.form or {"due": due, "urgency": URGENCY[sent.priority]}}
    status = 400 if refusal else 200
    return show(
        ask, "exchange/update.html", status, paper=paper, axis=axis, refusal=refusal, **values
    )


def _terms(connection: Connection, ask: Ask) -> sending.Terms:
    typed, urgency = iso_day(ask.form.get("due", "")), ask.form.get("urgency", "")
    due = date.fromisoformat(typed) if typed else None
    if due and due < hall_time(ask.now).date():
        raise Refused("exchange.due_passed")
    answered, replaced = (id_in(ask.form.get(it) or "0") for it in ("answers", "replaces"))
    theirs = connection.execute(select(inbox).filter_by(id=answered, state=State.ACCEPTED)).all()
    cited = (
        Cited(organ=it.sender, code=it.code, id=it.document, issued=it.issued) for it in theirs
    )
    old = copies_of(connection, replaced)
    named = tuple(Replaced(it.document, tuple(one.organ for one in old)) for it in old[:1])
    return sending.Terms(
        due=due,
        priority=URGENCY.index(urgency) if urgency in URGENCY else 0,
        answers=tuple(cited),
        business=Business(purpose=Purpose.REPLACE if old else Purpose.NEW, replaces=named),
    )


def recall(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        paper = asked_paper(connection, ask)
    about = f"{paper.notation} {heading_of(paper.series, paper.title)}"
    return ask_first(ask, "exchange.recall", about, lambda c, why: sending.recall(c, paper, why))
