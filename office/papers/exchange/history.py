"""Lists for a paper's history who sent, updated, recalled or replaced it."""

from collections.abc import Iterator

from sqlalchemy import Connection, select

from hub.meeting.base import HUB_ACTOR
from office.kit.database.records import fetch_all, fetch_one
from office.kit.register.history import HistoryEvent
from office.papers.exchange.edxml.messages import Document, Purpose
from office.papers.exchange.receipts import copies_of
from office.papers.exchange.tables import HELD_BACK, OutboxMessage, outbox
from office.papers.outgoing.tables import OutgoingPaper


def exchange_events(connection: Connection, paper: OutgoingPaper) -> list[HistoryEvent]:
    """Return what was done with a paper on the axis, the oldest event first."""
    if not (sent := copies_of(connection, paper.id)):
        return []
    packages = select(outbox).order_by(outbox.c.id)
    posted = fetch_all(connection, OutboxMessage, packages.filter_by(paper=paper.id))
    events = [event for package in posted for event in _sendings(package)]
    same_code = packages.filter_by(paper=None, about=None, code=paper.notation)
    recalls = fetch_all(connection, OutboxMessage, same_code)
    erased = not posted[0].envelope
    events += {  # one recall has a package for each recipient
        event.at: event
        for recall in recalls
        for event in _recalls(recall, sent[0].document, erased=erased)
    }.values()
    successors = {
        "axis_replaced": max(copy.replaced_by or 0 for copy in sent),
        "axis_recalled": max(copy.revoked_by or 0 for copy in sent),
    }
    for verb, newer in successors.items():
        if newer:
            first = fetch_one(connection, OutboxMessage, packages.filter_by(paper=newer).limit(1))
            details = [("outgoing.notation", "", first.code)]
            events.append(HistoryEvent(first.queued_at, first.owner, verb, details))
    return sorted(events, key=lambda history_event: history_event.at)


def _sendings(package: OutboxMessage) -> Iterator[HistoryEvent]:
    """Yield the event of queueing a package, and another if it ended without leaving."""
    from office.papers.exchange.edxml.reader import read

    verb, details = "axis_sent", []
    if package.envelope and isinstance(sent := read(package.envelope.encode()), Document):
        details = [("outgoing.to", "", "; ".join(organ.name for organ in sent.to))]
        if sent.business.purpose == Purpose.UPDATE:
            verb = "axis_updated"
    yield HistoryEvent(package.queued_at, package.owner, verb, details)
    if package.fault:
        verb = "axis_held" if package.fault["key"] == HELD_BACK else "axis_failed"
        assert package.ended_at is not None, "a fault is set when a package ends"
        yield HistoryEvent(package.ended_at, HUB_ACTOR, verb, [])


def _recalls(package: OutboxMessage, document: str, *, erased: bool) -> Iterator[HistoryEvent]:
    """Yield the event of a recall, if the package recalls this document.

    The identifier is compared, because a notation comes again each year.
    """
    from office.papers.exchange.edxml.reader import read

    status = read(package.envelope.encode())
    if not isinstance(status, Document) and status.about.id == document:
        details = [] if erased else [("registers.reason", "", status.description)]
        yield HistoryEvent(package.queued_at, package.owner, "axis_recalled", details)
