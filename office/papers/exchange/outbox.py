"""Puts messages into the outbox, in the same transaction as the action that they report."""

from collections.abc import Sequence
from typing import TypedDict, Unpack

from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from office.kit.changes import Change
from office.kit.council.profile import current_profile
from office.kit.database.records import fetch_one
from office.kit.jobs.queue import resume
from office.kit.jobs.tables import jobs
from office.papers.exchange.edxml.faults import SECRET, BadPackage
from office.papers.exchange.edxml.messages import DocumentReference, Message, Organ, Staff, Status
from office.papers.exchange.edxml.statuses import RECALLS, StatusCode
from office.papers.exchange.tables import Fault, InboxMessage, inbox, link, outbox

ROUND = "exchange.round"
QUEUED = outbox.c.ended_at.is_(None)
DELAYED = QUEUED & outbox.c.last_failure.is_not(None)
UNCONFIRMED = DELAYED & outbox.c.unconfirmed  # one that is being posted has no failure


def queue(
    tx: Change,
    message: Message,
    *,
    code: str,
    paper: int | None = None,
    files: Sequence[Sequence[str]] = (),
    topic: str = "",
    about: int | None = None,
) -> int:
    """Add a message to the outbox, and return the package's id.

    Raise BadPackage if the standard does not allow the message.
    """
    from office.papers.exchange.edxml.writer import serialize_message

    wake(tx.connection)
    new = outbox.insert().values(
        owner=tx.by.actor,
        queued_at=tx.now,
        envelope=serialize_message(message).decode(),
        code=code,
        paper=paper,
        files=list(files),
        topic=topic,
        about=about,
    )
    return int(tx.connection.execute(new.returning(outbox.c.id)).scalar_one())


def staff_of(tx: Change) -> Staff:
    """Return the staff member to name in a message: the user, or in a job the records desk."""
    name = tx.request.user.name if tx.request else text("vi", "exchange.records_desk")
    return Staff(department=text("vi", "exchange.office"), name=name)


def for_each_recipient(recall: Status) -> list[Status]:
    """Split a recall into one status for each recipient.

    An axis ignores a status's `To`, and delivers it to the body in `ResponseFor`.
    """
    return [
        replace(recall, to=(), about=replace(recall.about, organ=organ))
        for organ in recall.recipients
    ]


def queue_status(tx: Change, status: Status, *, code: str, about: int | None = None) -> None:
    """Queue a status, with a neutral description if its own looks like a mark of secrecy.

    A reason such as "Văn bản mật" would be refused, but the status must still go out.
    """
    status = replace(status, staff=staff_of(tx))
    try:
        queue(tx, status, code=code, about=about)
    except BadPackage as bad:
        if bad.reason != SECRET:
            raise
        neutral = replace(status, description=text("vi", "exchange.secret"))
        queue(tx, neutral, code=code, about=about)


def send_status(tx: Change, package: InboxMessage, code: StatusCode, reason: str = "") -> None:
    """Tell a document's sender what has become of it.

    If no valid status can be written, the failure is recorded and the action goes on.
    """
    id = package.updates or package.document
    about = DocumentReference(organ=package.sender, code=package.code, id=id, issued=package.issued)
    us = Organ(package.own_id, package.addressee or current_profile().name or package.own_id)
    status = Status(sender=us, about=about, code=code, at=localtime(tx.now), description=reason)
    update_package(tx.connection, package.id, **{"recall" if code in RECALLS else "told": code})
    try:
        queue_status(tx, status, code=package.code, about=package.id)
    except BadPackage as bad:
        failed = outbox.insert().values(
            owner=tx.by.actor,
            queued_at=tx.now,
            code=package.code,
            about=package.id,
            ended_at=tx.now,
            fault=fault_of(bad),
        )
        tx.connection.execute(failed)


def send_again(connection: Connection, package: int) -> None:
    """Queue a package anew if it has ended without leaving."""
    failed = outbox.update().filter_by(id=package).where(outbox.c.fault.is_not(None))
    fresh = dict.fromkeys(("ended_at", "fault", "last_failure", "first_refused_at", "retry_at"))
    connection.execute(failed.values(failures=0, **fresh))
    wake(connection)


def update_package(connection: Connection, package: int, /, **values: object) -> InboxMessage:
    marked = inbox.update().filter_by(id=package).values(values)
    return fetch_one(connection, InboxMessage, marked.returning(inbox))


def fault_of(error: UserError) -> Fault:
    """Return an error in the form that is stored, so that each reader gets their own language."""
    return {"key": error.reason, "facts": error.values}


def wake(connection: Connection) -> None:
    note_link(connection, polled_at=None)
    if job := connection.scalar(select(jobs.c.id).filter_by(periodic=ROUND)):
        resume(connection, job)


class LinkColumns(TypedDict, total=False):
    polled_at: int | None
    reached_at: int
    away_since: int | None
    fault: Fault | None
    listed_at: int
    list_scheduled_at: int
    list_checked_at: int
    list_fault: Fault | None
    list_version: str


def note_link(connection: Connection, **values: Unpack[LinkColumns]) -> None:
    if not connection.execute(link.update().values(values)).rowcount:
        connection.execute(link.insert().values(id=1, **values))
