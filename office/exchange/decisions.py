"""What the clerk decides about a document that has arrived, and what its sender hears of it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import case, select

from hub.catalogue import text
from hub.clock import localtime
from office.exchange.edxml.statuses import StatusCode
from office.exchange.erasure import erase_package
from office.exchange.organs.directory import Directory
from office.exchange.outbox import mark, send_status
from office.exchange.tables import State, enclosures, inbox
from office.incoming import book
from office.incoming.book import assign
from office.incoming.forms import URGENCIES
from office.incoming.signatures import keep_report
from office.incoming.tables import State as Handling
from office.incoming.tables import incoming
from office.kit.files.attachments import attach
from office.kit.hooks import Choice
from office.kit.rights.bodies import Body
from office.kit.tables.words import normalize_text
from office.registers.notation import tidy_notation
from office.tasks.giving.sources import passages_of
from office.tasks.operations import NewTask, cancel, give
from office.tasks.review.operations import was_offered
from office.tasks.store import IS_OPEN
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import date

    from sqlalchemy import Connection, Row, RowMapping

    from office.kit.changes import Change

URGENCY = tuple(URGENCIES)  # by priority


def entry_for(package: Row[Any]) -> dict[str, Any]:
    """Return what the incoming register says of a document."""
    named = normalize_text(package.subject).startswith(normalize_text(package.kind))
    return {
        "sender": package.sender_name,
        "notation": tidy_notation(package.code),
        "dated": package.issued,
        "title": package.subject if named else f"{package.kind} {package.subject}",
        "urgency": URGENCY[package.priority],
        "due": package.due,
    }


def superseded(connection: Connection, package: Row[Any], today: date) -> Sequence[Row[Any]]:
    """Return the documents of the same sender that this one replaces, or updates as the later."""
    theirs = inbox.c.sender.in_(Directory(connection, today).codes_of(package.sender))
    condition = inbox.c.document.in_(
        [entry for entry in (*package.replaces, package.updates) if entry]
    )
    standing = inbox.c.state.in_((State.WAITING, State.ACCEPTED)), inbox.c.id != package.id
    rows = connection.execute(select(inbox).where(theirs, condition, *standing))
    return [row for row in rows if not (package.updates and row.updates and row.id > package.id)]


def accept(tx: Change, package: Row[Any], lead: Body | None) -> int:
    """Enter a document with its files. What it replaces or updates is closed, with its tasks."""
    today = localtime(tx.now).date()
    entry = book.enter(tx, entry_for(package) | {"arrived": today}, tx.by.actor)
    query = select(enclosures).filter_by(package=package.id).order_by(enclosures.c.id)
    for row in tx.connection.execute(query).all():
        attach(tx, incoming.name, entry, row.file, row.name)
        if row.report:
            keep_report(tx.connection, row.file, row.report)
    for old in superseded(tx.connection, package, today):
        _close(tx, old, State.REPLACED, text("vi", "exchange.replaced_by", code=package.code))
    if package.updates:
        send_status(tx, package, StatusCode.RECALL_AGREED)
    accepted = {"state": State.ACCEPTED, "incoming": entry, "recall": ""}
    mark(tx.connection, package.id, decided_by=tx.by.actor, **accepted)
    send_status(tx, package, StatusCode.ACCEPTED)
    if lead:
        assign(tx, _entry(tx, entry), {"assignee": "", "handler": lead.body, "due": package.due})
    if package.due:
        _give_task(tx, package, entry, lead)
    return entry


def _give_task(tx: Change, package: Row[Any], entry: int, lead: Body | None) -> None:
    """Without a unit it stays with the clerk, so that no deadline is nobody's."""
    (passage,) = passages_of(tx.connection, f"document:{entry}", None)
    task = NewTask(
        title=text("vi", "exchange.task", code=package.code, subject=package.subject),
        lead=lead or Body(text("vi", "exchange.office")),
        person="" if lead else tx.by.actor,
        due=package.due,
        product=text("vi", "exchange.task_product"),
        given_on=min(package.due, localtime(tx.now).date()),
    )
    give(tx, passage.origin, task)


def refuse(tx: Change, package: Row[Any], reason: str) -> None:
    mark(tx.connection, package.id, state=State.REFUSED, reason=reason, decided_by=tx.by.actor)
    send_status(
        tx, package, StatusCode.RECALL_REFUSED if package.updates else StatusCode.REFUSED, reason
    )


def refuse_secret(tx: Change, package: Row[Any]) -> None:
    erase_package(tx, package)
    refuse(tx, package, text("vi", "exchange.secret"))


def ask_back(tx: Change, package: Row[Any], reason: str) -> None:
    """Note a recall. Only one of a document in the register needs the clerk's word."""
    if package.recall:
        return
    row = mark(tx.connection, package.id, recall=StatusCode.RECALL_ASKED, recall_reason=reason)
    if package.state != State.ACCEPTED:
        give_back(tx, row)


def give_back(tx: Change, package: Row[Any]) -> None:
    _close(tx, package, State.RECALLED, text("vi", "exchange.recalled", why=package.recall_reason))
    send_status(tx, package, StatusCode.RECALL_AGREED)


def _close(tx: Change, package: Row[Any], state: State, reason: str) -> None:
    mark(tx.connection, package.id, state=state, reason=reason)
    if package.incoming:
        entry = _entry(tx, package.incoming)
        outcome = " · ".join(filter(None, (entry["outcome"], reason)))
        book.amend(tx, entry, state=Handling.RETURNED, outcome=outcome)
        if tx.choice in (Choice.LATER, Choice.KEEP):
            return
        open = select(tasks).filter_by(subject=f"document:{package.incoming}").where(IS_OPEN)
        ending = tx.connection.execute(open).mappings().all()
        if tx.request and "dependents_shown" in tx.request.form:
            ending = [task for task in ending if was_offered(tx.connection, tx.request, task)]
        for task in ending:
            cancel(tx, task["id"], reason)


def send_progress(tx: Change) -> None:
    """Tell senders how far the register has come, whichever page has moved it on."""
    reached = case(
        (incoming.c.state == Handling.DONE, StatusCode.COMPLETED.value),
        (incoming.c.receipt != "", StatusCode.IN_PROCESS.value),
        (incoming.c.state == Handling.ASSIGNED, StatusCode.ASSIGNED.value),
    )
    ahead = select(inbox, reached.label("reached")).join_from(inbox, incoming)
    ahead = ahead.where(inbox.c.state == State.ACCEPTED, reached > inbox.c.told)
    for package in tx.connection.execute(ahead.order_by(inbox.c.id)).all():
        send_status(tx, package, StatusCode(package.reached))


def _entry(tx: Change, id: int) -> RowMapping:
    return tx.connection.execute(select(incoming).filter_by(id=id)).mappings().one()
