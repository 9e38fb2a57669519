"""Hands the outbox to the axis in its order. A package that fails holds up no other paper."""

from __future__ import annotations

from tempfile import TemporaryFile
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace
from sqlalchemy import select

from db.engine import write
from hub.errors import UserError
from hub.meeting.base import SECOND
from office.documents.pipeline.erasure import HUB
from office.exchange.axis_list import HOUR, unlisted
from office.exchange.edxml.faults import BadPackage
from office.exchange.edxml.messages import Attachment, Document, Status
from office.exchange.edxml.statuses import RECALLS, StatusCode
from office.exchange.ends.port import Away, Refused, Rejected, Unanswered
from office.exchange.outbox import QUEUED, UNCONFIRMED, fault_of, for_each_recipient, wake
from office.exchange.packages import copy_kept
from office.exchange.receipts import UNKNOWN, fill_register, restore_revoked
from office.exchange.scratch import scratch
from office.exchange.tables import copies, inbox, outbox
from office.kit.changes import change
from office.kit.jobs import Retry

if TYPE_CHECKING:
    from collections.abc import Collection

    from sqlalchemy import Row

    from office.exchange.edxml.messages import Message
    from office.exchange.ends.port import End
    from office.kit.changes import Change
    from office.kit.jobs import Job

FAILURES_IN_PLACE = 3  # attempts without an answer, after which later packages go first
LONGEST_DELAY_MINUTES = 30
DOCUMENT_PATIENCE = HOUR  # then the clerk decides, and can send it again
STATUS_PATIENCE = 72 * HOUR


def post_all(job: Job, end: End) -> None:
    from office.exchange.edxml.reader import read

    delayed: set[str] = set()  # the ids of documents that their updates and recalls must follow
    after = 0
    needs_probe = _sends_once(job)
    while package := _next_out(job, after):
        job.progress(0, 1)
        try:
            message = read(package.envelope.encode())
        except BadPackage as bad:
            _update(job, package, ended_at=job.now, fault=fault_of(bad))
            continue
        if isinstance(message, Status) and message.to:
            _split_recall(job, package, message)
        elif (package.tried or package.failures) and _is_answered(job, package, message):
            _end(job, package, message)
        elif package.unconfirmed and not package.last_failure:  # the worker stopped while posting
            _ask_clerk(job, package, message)
        elif package.unconfirmed or _is_delayed(job, package) or delayed & _documents(message):
            after = package.id
            if isinstance(message, Document):
                delayed.add(message.id)
        elif needs_probe:
            end.probe()  # an outage that is found this way leaves no package unconfirmed
            needs_probe = False
        elif _update(job, package, tried=True):
            _attempt(job, end, package, message)


def resolve_unconfirmed(tx: Change, package: int, *, arrived: bool) -> None:
    """End the package or let it be sent again, unless it has been resolved meanwhile."""
    from office.exchange.edxml.reader import read

    update = outbox.update().filter_by(id=package).where(UNCONFIRMED)
    update = update.values(
        unconfirmed=False, last_failure=None, retry_at=None, ended_at=tx.now if arrived else None
    )
    row = tx.connection.execute(update.returning(outbox)).first()
    if row and arrived and not row.about:
        message = read(row.envelope.encode())
        _note(tx, message, message.recipients, None)
    wake(tx.connection)


def _sends_once(job: Job) -> bool:
    """Real axes are not known to drop a repeat, and find a package only by the id they answer."""
    return bool(job.settings.exchange_url) and job.settings.exchange_protocol != "simple"


def _ask_clerk(job: Job, package: Row[Any], message: Message) -> None:
    if package.about:
        query = select(inbox.c.sender_name).filter_by(id=package.about)
    else:
        query = select(copies.c.name).where(
            copies.c.document.in_(_documents(message)), copies.c.organ.in_(message.recipients)
        )
    with job.office.connect() as connection:
        name = connection.scalar(query.limit(1)) or ", ".join(message.recipients)
    _update(job, package, last_failure=fault_of(UserError("exchange.unconfirmed", name=name)))


def _next_out(job: Job, after: int) -> Row[Any] | None:
    query = select(outbox).where(QUEUED, outbox.c.id > after).order_by(outbox.c.id).limit(1)
    with job.office.connect() as connection:
        return connection.execute(query).first()


def _update(job: Job, package: Row[Any], **values: object) -> bool:
    """Return False if the package was recalled or erased meanwhile."""
    with write(job.office) as connection:
        job.require_lease(connection)
        queued = outbox.update().filter_by(id=package.id).where(QUEUED)
        return bool(connection.execute(queued.values(values)).rowcount)


def _is_delayed(job: Job, package: Row[Any]) -> bool:
    """A time too far ahead means that the clock was set back."""
    return bool(package.retry_at and 0 < package.retry_at - job.now <= HOUR)


def _documents(message: Message) -> set[str]:
    if isinstance(message, Status):
        return {message.about.id}
    replaced = {earlier.id for earlier in message.business.replaces}
    return {message.id, *replaced, *(earlier.id for earlier in message.revoked)}


def _split_recall(job: Job, package: Row[Any], recall: Status) -> None:
    """Readdress a recall that an earlier release queued for all recipients at once."""
    from office.exchange.edxml.writer import serialize_message

    same = {"code": package.code, "owner": package.owner, "queued_at": package.queued_at}
    envelopes = [serialize_message(status).decode() for status in for_each_recipient(recall)]
    with write(job.office) as connection:
        job.require_lease(connection)
        connection.execute(outbox.delete().filter_by(id=package.id))
        connection.execute(outbox.insert(), [same | {"envelope": xml} for xml in envelopes])


def _is_answered(job: Job, package: Row[Any], message: Message) -> bool:
    """Say that later news makes another attempt needless."""
    if isinstance(message, Document):
        # After a refusal, a late status may be about the earlier package.
        heard = (copies.c.package == package.id) & (copies.c.status != "")
        is_new = copies.c.refused_at == ""
        if package.unconfirmed:
            is_new |= copies.c.status == StatusCode.REFUSED
        heard &= is_new
    elif message.code is StatusCode.RECALL_ASKED:
        heard = (copies.c.document == message.about.id) & (copies.c.recall > message.code)
    else:
        return bool(package.unconfirmed) and _is_old_news(job, package, message)
    with job.office.connect() as connection:
        answered = set(connection.scalars(select(copies.c.organ).where(heard)))
    if package.unconfirmed:  # an axis takes one package for all recipients, unlike a folder
        return not answered.isdisjoint(message.recipients)
    return answered.issuperset(message.recipients)


def _attempt(job: Job, end: End, package: Row[Any], message: Message) -> None:
    """End, narrow or delay the package. Raise if the failure would hit every other too."""
    try:
        receipt = _post(job, end, package, message)
    except Rejected as error:
        _handle_refusal(job, end, package, message, error)
    except Refused as error:
        end.probe()  # a wrong secret is refused in the same way
        _handle_refusal(job, end, package, message, error)
    except Away as error:
        if isinstance(error, Unanswered) and _sends_once(job):
            _ask_clerk(job, package, message)
            raise
        end.probe()
        if package.failures + 1 < FAILURES_IN_PLACE:
            _update(job, package, failures=package.failures + 1)
            raise
        _delay(job, package, error)
    except UserError as error:
        if isinstance(error, Retry) and error.reason != "files.missing":
            raise
        _end(job, package, message, error)
    else:
        _end(job, package, message, receipt=receipt)


def _handle_refusal(
    job: Job, end: End, package: Row[Any], message: Message, error: Refused | Rejected
) -> None:
    """Look for the cause ourselves: each axis has its own codes and wording."""
    since = package.first_refused_at or job.now
    patience = DOCUMENT_PATIENCE if isinstance(message, Document) else STATUS_PATIENCE
    final = isinstance(error, Rejected) or job.now - since >= patience
    if isinstance(message, Status) and _is_old_news(job, package, message):
        _end(job, package, message)
    elif package.paper and (strangers := unlisted(job, end, message.recipients, final=final)):
        _leave_out(job, package, message, strangers)
    elif final:
        _end(job, package, message, error)
    else:
        _delay(job, package, error, first_refused_at=since, tried=package.tried)


def _is_old_news(job: Job, package: Row[Any], status: Status) -> bool:
    """Say that this step or a later one has been reported. Some axes refuse a repeated status."""
    from office.exchange.edxml.reader import read

    if status.code in (StatusCode.REFUSED, *RECALLS):
        return False
    sent = select(outbox.c.envelope).filter_by(code=package.code, paper=None)
    with job.office.connect() as connection:
        envelopes = connection.scalars(sent.where(~QUEUED, outbox.c.fault.is_(None))).all()
    return any(
        isinstance(told, Status)
        and told.about == status.about
        and status.code <= told.code <= StatusCode.COMPLETED
        for told in (read(envelope.encode()) for envelope in envelopes)
    )


def _delay(job: Job, package: Row[Any], error: UserError, **values: object) -> None:
    minutes = min(2**package.failures, LONGEST_DELAY_MINUTES)
    values |= {"failures": package.failures + 1, "last_failure": fault_of(error)}
    _update(job, package, retry_at=job.now + minutes * 60 * SECOND, **values)


def _post(job: Job, end: End, package: Row[Any], message: Message) -> str:
    """Each try has the same bytes, so a lost answer makes no second document."""
    from office.exchange.edxml.writer import write as write_package

    with scratch(job.settings) as folder, TemporaryFile(dir=folder) as whole:
        if isinstance(message, Document) and package.files:
            kept = ((name, copy_kept(job.settings, entry, folder)) for entry, name in package.files)
            message = replace(message, attachments=tuple(Attachment(*entry) for entry in kept))
        write_package(message, whole, limit=job.settings.exchange_limit)
        whole.seek(0)
        if _sends_once(job):
            _update(job, package, unconfirmed=True, last_failure=None)
        try:
            return end.send(whole, "edoc" if isinstance(message, Document) else "status")
        except (Away, Rejected) as error:
            if not isinstance(error, Unanswered):
                _update(job, package, unconfirmed=False, last_failure=package.last_failure)
            raise


def _leave_out(job: Job, package: Row[Any], message: Message, strangers: set[str]) -> None:
    """The package keeps its place in the queue, for the other bodies."""
    from office.exchange.edxml.writer import serialize_message

    if not (others := tuple(organ for organ in message.to if organ.id not in strangers)):
        _end(job, package, message, UserError(UNKNOWN))
        return
    narrowed = serialize_message(replace(message, to=others)).decode()
    with change(job.office, HUB, job.now) as tx:
        job.require_lease(tx.connection)
        # One that was recalled or erased meanwhile stays so.
        own = outbox.update().filter_by(id=package.id).where(QUEUED)
        if tx.connection.execute(own.values(envelope=narrowed)).rowcount:
            _note(tx, message, strangers, UserError(UNKNOWN))


def _end(
    job: Job,
    package: Row[Any],
    message: Message,
    reason: UserError | None = None,
    receipt: str = "",
) -> None:
    with change(job.office, HUB, job.now) as tx:
        job.require_lease(tx.connection)  # else its successor may have swept our files away
        ended = {
            "ended_at": job.now,
            "receipt": receipt,
            "fault": fault_of(reason) if reason else None,
        }
        tx.connection.execute(outbox.update().filter_by(id=package.id).values(ended))
        if not package.about:
            _note(tx, message, message.recipients, reason)


def _note(tx: Change, message: Message, organs: Collection[str], reason: UserError | None) -> None:
    """Note for each of these bodies whether the last package about a paper has left."""
    document = message.id if isinstance(message, Document) else message.about.id
    theirs = copies.update().filter_by(document=document).where(copies.c.organ.in_(organs))
    noted = theirs.values(hindrance=fault_of(reason) if reason else None).returning(copies)
    if rows := tx.connection.execute(noted).all():
        fill_register(tx, rows[0].paper, {line for row in rows for line in row.lines})
        restore_revoked(tx, rows[0].paper)
