"""Puts messages into the outbox, in the transaction of the act that they tell of."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec.structs import replace
from sqlalchemy import select

from hub.catalogue import text
from hub.clock import localtime
from office.exchange.edxml.faults import SECRET, BadPackage
from office.exchange.edxml.messages import DocumentReference, Organ, Staff, Status
from office.exchange.edxml.statuses import RECALLS
from office.exchange.tables import inbox, link, outbox
from office.kit.council.profile import current_profile
from office.kit.jobs.queue import resume
from office.kit.jobs.tables import jobs

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row

    from hub.errors import UserError
    from office.exchange.edxml.messages import Message
    from office.exchange.edxml.statuses import StatusCode
    from office.kit.changes import Change

ROUND = "exchange.round"
QUEUED = outbox.c.ended_at.is_(None)
DELAYED = QUEUED & outbox.c.last_failure.is_not(None)
UNCONFIRMED = DELAYED & outbox.c.unconfirmed  # one that is being posted has no failure


def queue(tx: Change, message: Message, **columns: object) -> int:
    """Raises BadPackage for what the standard does not allow."""
    from office.exchange.edxml.writer import serialize_message

    wake(tx.connection)
    return _add(tx, envelope=serialize_message(message).decode(), **columns)


def staff_of(tx: Change) -> Staff:
    """Name the user who acts, or the records desk if a job does."""
    name = tx.request.user.name if tx.request else text("vi", "exchange.records_desk")
    return Staff(department=text("vi", "exchange.office"), name=name)


def for_each_recipient(recall: Status) -> list[Status]:
    """An axis ignores a status's `To`, and delivers it to the body in `ResponseFor`."""
    return [
        replace(recall, to=(), about=replace(recall.about, organ=organ))
        for organ in recall.recipients
    ]


def queue_status(tx: Change, status: Status, **columns: object) -> None:
    """The reason "Văn bản mật" looks like a mark of secrecy, but the news must still go out."""
    status = replace(status, staff=staff_of(tx))
    try:
        queue(tx, status, **columns)
    except BadPackage as bad:
        if bad.reason != SECRET:
            raise
        queue(tx, replace(status, description=text("vi", "exchange.secret")), **columns)


def send_status(tx: Change, package: Row[Any], code: StatusCode, reason: str = "") -> None:
    """Tell its sender what has become of a document. One who cannot be told holds nothing up."""
    id = package.updates or package.document
    about = DocumentReference(organ=package.sender, code=package.code, id=id, issued=package.issued)
    us = Organ(package.own_id, package.addressee or current_profile().name or package.own_id)
    status = Status(sender=us, about=about, code=code, at=localtime(tx.now), description=reason)
    mark(tx.connection, package.id, **{"recall" if code in RECALLS else "told": code})
    try:
        queue_status(tx, status, code=package.code, about=package.id)
    except BadPackage as bad:
        _add(tx, code=package.code, about=package.id, ended_at=tx.now, fault=fault_of(bad))


def send_again(connection: Connection, package: int) -> None:
    """Queue a package anew if it has ended without leaving."""
    failed = outbox.update().filter_by(id=package).where(outbox.c.fault.is_not(None))
    fresh = dict.fromkeys(("ended_at", "fault", "last_failure", "first_refused_at", "retry_at"))
    connection.execute(failed.values(failures=0, **fresh))
    wake(connection)


def mark(connection: Connection, package: int, /, **values: object) -> Row[Any]:
    marked = inbox.update().filter_by(id=package).values(values)
    return connection.execute(marked.returning(inbox)).one()


def fault_of(error: UserError) -> dict[str, object]:
    """Keep a cause so that each reader gets it in their own language."""
    return {"key": error.reason, "facts": error.values}


def wake(connection: Connection) -> None:
    """Have the next round made now."""
    note_link(connection, polled_at=None)
    if job := connection.scalar(select(jobs.c.id).filter_by(periodic=ROUND)):
        resume(connection, job)


def note_link(connection: Connection, **values: object) -> None:
    if not connection.execute(link.update().values(values)).rowcount:
        connection.execute(link.insert().values(id=1, **values))


def _add(tx: Change, **columns: object) -> int:
    new = outbox.insert().values(owner=tx.by.actor, queued_at=tx.now, **columns)
    return int(tx.connection.execute(new.returning(outbox.c.id)).scalar_one())
