"""Carries out the clerk's decisions about a document that has arrived, and tells its sender.

The sender is told by a status, a short coded message; `told` is the last code sent.
"""

from datetime import date

from sqlalchemy import Connection, case, select

from hub.catalogue import text
from hub.clock import localtime
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.files.attachments import attach
from office.kit.registry import implementations_of
from office.kit.rights.bodies import Body
from office.kit.tabular.words import normalize_text
from office.papers.exchange.edxml.statuses import StatusCode
from office.papers.exchange.erasure import erase_package
from office.papers.exchange.hooks import ANSWER_DUE, DOCUMENT_RETURNED
from office.papers.exchange.organs.directory import Directory
from office.papers.exchange.outbox import send_status, update_package
from office.papers.exchange.store import list_enclosures
from office.papers.exchange.tables import InboxMessage, State, inbox
from office.papers.incoming import book
from office.papers.incoming.book import assign
from office.papers.incoming.forms import URGENCIES
from office.papers.incoming.signatures import store_report
from office.papers.incoming.tables import State as Handling
from office.papers.incoming.tables import incoming
from office.papers.registers.notation import tidy_notation

URGENCY = tuple(URGENCIES)  # by priority


def entry_for(package: InboxMessage, arrived: date) -> book.ReceivedPaper:
    named = normalize_text(package.subject).startswith(normalize_text(package.kind))
    return book.ReceivedPaper(
        arrived=arrived,
        sender=package.sender_name,
        notation=tidy_notation(package.code),
        dated=package.issued,
        title=package.subject if named else f"{package.kind} {package.subject}",
        urgency=URGENCY[package.priority],
        due=package.due,
    )


def superseded(connection: Connection, package: InboxMessage, today: date) -> list[InboxMessage]:
    """Return the same sender's waiting or accepted documents that this one replaces or updates.

    An update does not supersede another that arrived after it.
    """
    same_sender = inbox.c.sender.in_(Directory(connection, today).codes_of(package.sender))
    cited = inbox.c.document.in_([id for id in (*package.replaces, package.updates) if id])
    active = inbox.c.state.in_((State.WAITING, State.ACCEPTED)), inbox.c.id != package.id
    found = fetch_all(connection, InboxMessage, select(inbox).where(same_sender, cited, *active))
    return [old for old in found if not (package.updates and old.updates and old.id > package.id)]


def accept(tx: Change, package: InboxMessage, lead: Body | None) -> int:
    """Enter a document in the incoming register with its files, and return the entry's id.

    The documents that it replaces or updates are closed, with their tasks. It is assigned to
    `lead`, and gets a task if it has a deadline.
    """
    today = localtime(tx.now).date()
    entry = book.enter(tx, entry_for(package, today), tx.by.actor)
    for enclosure in list_enclosures(tx.connection, package.id):
        attach(tx, incoming.name, entry, enclosure.file, enclosure.name)
        if enclosure.report:
            store_report(tx.connection, enclosure.file, enclosure.report)
    for old in superseded(tx.connection, package, today):
        _close(tx, old, State.REPLACED, text("vi", "exchange.replaced_by", code=package.code))
    if package.updates:
        send_status(tx, package, StatusCode.RECALL_AGREED)
    accepted = {"state": State.ACCEPTED, "incoming": entry, "recall": ""}
    update_package(tx.connection, package.id, decided_by=tx.by.actor, **accepted)
    send_status(tx, package, StatusCode.ACCEPTED)
    if lead:
        assign(
            tx,
            book.read_paper(tx.connection, entry),
            assignee="",
            handler=lead.body,
            due=package.due,
        )
    if package.due:
        for give_task in implementations_of(ANSWER_DUE):
            give_task(tx, package, entry, lead)
    return entry


def refuse(tx: Change, package: InboxMessage, reason: str) -> None:
    update_package(
        tx.connection, package.id, state=State.REFUSED, reason=reason, decided_by=tx.by.actor
    )
    send_status(
        tx, package, StatusCode.RECALL_REFUSED if package.updates else StatusCode.REFUSED, reason
    )


def refuse_secret(tx: Change, package: InboxMessage) -> None:
    """Erase a document as a state secret, and refuse it."""
    erase_package(tx, package)
    refuse(tx, package, text("vi", "exchange.secret"))


def record_recall(tx: Change, package: InboxMessage, reason: str) -> None:
    """Record that the sender recalls a document, and return it unless it is in the register.

    For one that is, the clerk decides.
    """
    if package.recall:
        return
    recalled = update_package(
        tx.connection, package.id, recall=StatusCode.RECALL_ASKED, recall_reason=reason
    )
    if package.state != State.ACCEPTED:
        agree_to_recall(tx, recalled)


def agree_to_recall(tx: Change, package: InboxMessage) -> None:
    """Close a recalled document, and tell its sender that the recall is agreed."""
    _close(tx, package, State.RECALLED, text("vi", "exchange.recalled", why=package.recall_reason))
    send_status(tx, package, StatusCode.RECALL_AGREED)


def _close(tx: Change, package: InboxMessage, state: State, reason: str) -> None:
    """Give a package its final state, and mark its entry in the register as returned."""
    update_package(tx.connection, package.id, state=state, reason=reason)
    if package.incoming:
        entry = book.read_paper(tx.connection, package.incoming)
        outcome = " · ".join(filter(None, (entry.outcome, reason)))
        book.amend(tx, entry, state=Handling.RETURNED, outcome=outcome)
        for end_work in implementations_of(DOCUMENT_RETURNED):
            end_work(tx, package.incoming, reason)


class _Progress(InboxMessage, frozen=True):
    reached: str  # the status code for how far the register has come with it


def send_progress(tx: Change) -> None:
    """Send a status for each accepted document that has since been assigned, begun or done."""
    reached = case(
        (incoming.c.state == Handling.DONE, StatusCode.COMPLETED.value),
        (incoming.c.receipt != "", StatusCode.IN_PROCESS.value),
        (incoming.c.state == Handling.ASSIGNED, StatusCode.ASSIGNED.value),
    )
    ahead = select(inbox, reached.label("reached")).join_from(inbox, incoming)
    ahead = ahead.where(inbox.c.state == State.ACCEPTED, reached > inbox.c.told)
    for package in fetch_all(tx.connection, _Progress, ahead.order_by(inbox.c.id)):
        send_status(tx, package, StatusCode(package.reached))
