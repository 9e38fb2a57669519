"""Hands the outbox to the axis in its order. A body that the axis lacks holds up no other."""

from __future__ import annotations

from tempfile import TemporaryFile
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace
from sqlalchemy import select

from db.engine import write
from hub.meeting.base import Refused
from office.documents.pipeline.erasing import HUB
from office.exchange.edxml.messages import Attachment, Document
from office.exchange.ends.port import Away, Rejected
from office.exchange.following import UNKNOWN, fill_register
from office.exchange.queueing import QUEUED, fault_of
from office.exchange.scratch import scratch
from office.exchange.tables import copies, outbox
from office.exchange.unpacking import copy_kept
from office.kit.changes import change
from office.kit.jobs import Retry

if TYPE_CHECKING:
    from collections.abc import Collection

    from sqlalchemy import Row

    from office.exchange.edxml.messages import Message
    from office.exchange.ends.port import End
    from office.kit.changes import Change
    from office.kit.jobs import Job


def post_all(job: Job, end: End) -> None:
    from office.exchange.edxml.reading import read

    while package := _next_out(job):
        message = read(package.envelope.encode())
        try:
            _end(job, package, message, receipt=_post(job, end, package, message))
        except Refused as why:
            if isinstance(why, Away | Retry) and why.reason != "files.missing":
                raise
            if isinstance(why, Rejected) and (strangers := _strangers(end, message)):
                _leave_out(job, package, message, strangers)
            else:
                _end(job, package, message, why)
        job.progress(0, 1)


def _next_out(job: Job) -> Row[Any] | None:
    with write(job.office) as connection:
        job.require_lease(connection)
        first = connection.scalar(select(outbox.c.id).where(QUEUED).order_by(outbox.c.id).limit(1))
        taken = outbox.update().filter_by(id=first).values(tried=True)
        return connection.execute(taken.returning(outbox)).first()


def _post(job: Job, end: End, package: Row[Any], message: Message) -> str:
    """Each try has the same bytes, so a lost answer makes no second document."""
    from office.exchange.edxml.writing import write as write_package

    with scratch(job.settings) as folder, TemporaryFile(dir=folder) as whole:
        if isinstance(message, Document):
            kept = ((name, copy_kept(job.settings, it, folder)) for it, name in package.files)
            message = replace(message, attachments=tuple(Attachment(*it) for it in kept))
        write_package(message, whole, limit=job.settings.exchange_limit)
        whole.seek(0)
        return end.send(whole, "edoc" if package.paper else "status")


def _strangers(end: End, message: Message) -> set[str]:
    """Ask the axis's list: the wording of its refusal is its own. An empty list says nothing."""
    try:
        known = {one.code.upper() for one in end.agencies()}
    except Rejected:
        return set()
    return {one.id for one in message.to} - known if known else set()


def _leave_out(job: Job, package: Row[Any], message: Message, strangers: set[str]) -> None:
    """The package keeps its place in the queue, for the other bodies."""
    from office.exchange.edxml.writing import written

    if not (others := tuple(one for one in message.to if one.id not in strangers)):
        _end(job, package, message, Refused(UNKNOWN))
        return
    narrowed = written(replace(message, to=others)).decode()
    with change(job.office, HUB, job.now) as c:
        job.require_lease(c.connection)
        # One that was recalled or erased meanwhile stays so.
        own = outbox.update().filter_by(id=package.id).where(QUEUED)
        if c.connection.execute(own.values(envelope=narrowed)).rowcount:
            _note(c, message, strangers, Refused(UNKNOWN))


def _end(
    job: Job, package: Row[Any], message: Message, why: Refused | None = None, receipt: str = ""
) -> None:
    with change(job.office, HUB, job.now) as c:
        job.require_lease(c.connection)  # else its successor may have swept our files away
        ended = {"ended_at": job.now, "receipt": receipt, "fault": fault_of(why) if why else None}
        c.connection.execute(outbox.update().filter_by(id=package.id).values(ended))
        _note(c, message, [one.id for one in message.to], why)


def _note(c: Change, message: Message, organs: Collection[str], why: Refused | None) -> None:
    """Note for each of these bodies whether the last package about a paper has left."""
    document = message.id if isinstance(message, Document) else message.about.id
    theirs = copies.update().filter_by(document=document).where(copies.c.organ.in_(organs))
    noted = theirs.values(hindrance=fault_of(why) if why else None).returning(copies)
    if rows := c.connection.execute(noted).all():
        fill_register(c, rows[0].paper, {line for it in rows for line in it.lines})
