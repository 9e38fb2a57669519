"""Puts messages into the outbox, in the transaction of the act that they tell of."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec.structs import replace
from sqlalchemy import select

from hub.catalogue import text
from hub.clock import hall_time
from office.exchange.edxml.faults import SECRET, BadPackage
from office.exchange.edxml.messages import Cited, Organ, Status
from office.exchange.edxml.statuses import RECALLS
from office.exchange.tables import inbox, link, outbox
from office.kit.jobs.queue import resume
from office.kit.jobs.tables import jobs

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row

    from hub.meeting.base import Refused
    from office.exchange.edxml.messages import Message
    from office.exchange.edxml.statuses import StatusCode
    from office.kit.changes import Change

ROUND = "exchange.round"
QUEUED = outbox.c.ended_at.is_(None)


def queue(c: Change, message: Message, **columns: object) -> int:
    """Raises BadPackage for what the standard does not allow."""
    from office.exchange.edxml.writing import written

    wake(c.connection)
    return _add(c, envelope=written(message).decode(), **columns)


def queue_status(c: Change, status: Status, **columns: object) -> None:
    """The reason "Văn bản mật" looks like a mark of secrecy, but the news must still go out."""
    try:
        queue(c, status, **columns)
    except BadPackage as bad:
        if bad.reason != SECRET:
            raise
        queue(c, replace(status, description=text("vi", "exchange.secret")), **columns)


def tell(c: Change, package: Row[Any], code: StatusCode, why: str = "") -> None:
    """Tell its sender what has become of a document. One who cannot be told holds nothing up."""
    id = package.updates or package.document
    about = Cited(organ=package.sender, code=package.code, id=id, issued=package.issued)
    us = Organ(package.own_id, package.addressee or package.own_id)
    status = Status(sender=us, about=about, code=code, at=hall_time(c.now), description=why)
    mark(c.connection, package.id, **{"recall" if code in RECALLS else "told": code})
    try:
        queue_status(c, status, code=package.code, about=package.id)
    except BadPackage as bad:
        _add(c, code=package.code, about=package.id, ended_at=c.now, fault=fault_of(bad))


def mark(connection: Connection, package: int, /, **values: object) -> Row[Any]:
    marked = inbox.update().filter_by(id=package).values(values)
    return connection.execute(marked.returning(inbox)).one()


def fault_of(refusal: Refused) -> dict[str, object]:
    """Keep a cause so that each reader gets it in their own language."""
    return {"key": refusal.reason, "facts": refusal.values}


def wake(connection: Connection) -> None:
    """Have the next round made now."""
    note_link(connection, polled_at=None)
    if job := connection.scalar(select(jobs.c.id).filter_by(periodic=ROUND)):
        resume(connection, job)


def note_link(connection: Connection, **values: object) -> None:
    if not connection.execute(link.update().values(values)).rowcount:
        connection.execute(link.insert().values(id=1, **values))


def _add(c: Change, **columns: object) -> int:
    new = outbox.insert().values(owner=c.by.actor, queued_at=c.now, **columns)
    return int(c.connection.execute(new.returning(outbox.c.id)).scalar_one())
