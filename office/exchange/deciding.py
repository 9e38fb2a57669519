"""What the clerk decides about a document that has arrived, and what its sender hears of it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import case, select

from hub.catalogue import text
from hub.clock import hall_time
from office.exchange.edxml.statuses import StatusCode
from office.exchange.erasing import erase_package
from office.exchange.organs.directory import Directory
from office.exchange.queueing import mark, tell
from office.exchange.tables import State, enclosures, inbox
from office.incoming import book
from office.incoming.assigning import assign
from office.incoming.forms import URGENCIES
from office.incoming.signatures import keep_report
from office.incoming.tables import State as Handling
from office.incoming.tables import incoming
from office.kit.files.attachments import attach
from office.kit.tables.words import plain
from office.registers.notation import tidy_notation
from office.tasks.assigning import Body, NewTask, give, set_status
from office.tasks.giving.sources import passages_of
from office.tasks.records import IS_OPEN
from office.tasks.rules import Status
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import date

    from sqlalchemy import Connection, Row, RowMapping

    from office.kit.changes import Change

URGENCY = tuple(URGENCIES)  # by priority


def entry_for(package: Row[Any]) -> dict[str, Any]:
    """Return what the incoming register says of a document."""
    named = plain(package.subject).startswith(plain(package.kind))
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
    named = inbox.c.document.in_([it for it in (*package.replaces, package.updates) if it])
    standing = inbox.c.state.in_((State.WAITING, State.ACCEPTED)), inbox.c.id != package.id
    found = connection.execute(select(inbox).where(theirs, named, *standing))
    return [it for it in found if not (package.updates and it.updates and it.id > package.id)]


def accept(c: Change, package: Row[Any], lead: Body | None) -> int:
    """Enter a document with its files. What it replaces or updates is closed, with its tasks."""
    today = hall_time(c.now).date()
    entry = book.enter(c, entry_for(package) | {"arrived": today}, c.by.actor)
    own = select(enclosures).filter_by(package=package.id).order_by(enclosures.c.id)
    for one in c.connection.execute(own).all():
        attach(c, incoming.name, entry, one.file, one.name)
        if one.report:
            keep_report(c.connection, one.file, one.report)
    for old in superseded(c.connection, package, today):
        _close(c, old, State.REPLACED, text("vi", "exchange.replaced_by", code=package.code))
    if package.updates:
        tell(c, package, StatusCode.RECALL_AGREED)
    accepted = {"state": State.ACCEPTED, "incoming": entry, "recall": ""}
    mark(c.connection, package.id, decided_by=c.by.actor, **accepted)
    tell(c, package, StatusCode.ACCEPTED)
    if lead:
        assign(c, _entry(c, entry), {"assignee": "", "handler": lead.body, "due": package.due})
    if package.due:
        _give_task(c, package, entry, lead)
    return entry


def _give_task(c: Change, package: Row[Any], entry: int, lead: Body | None) -> None:
    """Without a unit it stays with the clerk, so that no deadline is nobody's."""
    (passage,) = passages_of(c.connection, f"document:{entry}", None)
    task = NewTask(
        title=text("vi", "exchange.task", code=package.code, subject=package.subject),
        lead=lead or Body(text("vi", "exchange.office")),
        person="" if lead else c.by.actor,
        due=package.due,
        product=text("vi", "exchange.task_product"),
        given_on=min(package.due, hall_time(c.now).date()),
    )
    give(c, passage.origin, task)


def refuse(c: Change, package: Row[Any], why: str) -> None:
    mark(c.connection, package.id, state=State.REFUSED, reason=why, decided_by=c.by.actor)
    tell(c, package, StatusCode.RECALL_REFUSED if package.updates else StatusCode.REFUSED, why)


def refuse_secret(c: Change, package: Row[Any]) -> None:
    erase_package(c, package)
    refuse(c, package, text("vi", "exchange.secret"))


def ask_back(c: Change, package: Row[Any], why: str) -> None:
    """Note a recall. Only one of a document in the register needs the clerk's word."""
    if package.recall:
        return
    asked = mark(c.connection, package.id, recall=StatusCode.RECALL_ASKED, recall_reason=why)
    if package.state != State.ACCEPTED:
        give_back(c, asked)


def give_back(c: Change, package: Row[Any]) -> None:
    _close(c, package, State.RECALLED, text("vi", "exchange.recalled", why=package.recall_reason))
    tell(c, package, StatusCode.RECALL_AGREED)


def _close(c: Change, package: Row[Any], state: State, why: str) -> None:
    mark(c.connection, package.id, state=state, reason=why)
    if package.incoming:
        entry = _entry(c, package.incoming)
        outcome = " · ".join(filter(None, (entry["outcome"], why)))
        book.amend(c, entry, state=Handling.RETURNED, outcome=outcome)
        open = select(tasks.c.id).filter_by(subject=f"document:{package.incoming}").where(IS_OPEN)
        for task in c.connection.scalars(open).all():
            set_status(c, task, Status.WITHDRAWN, why)


def tell_progress(c: Change) -> None:
    """Tell senders how far the register has come, whichever page has moved it on."""
    reached = case(
        (incoming.c.state == Handling.DONE, StatusCode.COMPLETED.value),
        (incoming.c.receipt != "", StatusCode.IN_PROCESS.value),
        (incoming.c.state == Handling.ASSIGNED, StatusCode.ASSIGNED.value),
    )
    ahead = select(inbox, reached.label("reached")).join_from(inbox, incoming)
    ahead = ahead.where(inbox.c.state == State.ACCEPTED, reached > inbox.c.told)
    for package in c.connection.execute(ahead.order_by(inbox.c.id)).all():
        tell(c, package, StatusCode(package.reached))


def _entry(c: Change, id: int) -> RowMapping:
    return c.connection.execute(select(incoming).filter_by(id=id)).mappings().one()
