"""Posts the outbox to the axis in order. A package that fails holds up no other paper.

A package is unconfirmed if it was posted and no answer came, so that it may or may not have
arrived. Its `about` is the received document on which a status reports.
"""

from collections.abc import Collection
from tempfile import TemporaryFile

from msgspec.structs import replace
from sqlalchemy import select

from db.engine import write
from hub.errors import UserError
from hub.meeting.base import SECOND
from office.kit.changes import Change, change
from office.kit.database.records import fetch_all, fetch_first
from office.kit.jobs import Job, Retry
from office.papers.exchange.axis_list import HOUR, unlisted
from office.papers.exchange.edxml.faults import BadPackage
from office.papers.exchange.edxml.messages import Attachment, Document, Message, Status
from office.papers.exchange.edxml.statuses import RECALLS, StatusCode
from office.papers.exchange.ends.port import Away, End, Refused, Rejected, Unanswered
from office.papers.exchange.outbox import QUEUED, UNCONFIRMED, fault_of, for_each_recipient, wake
from office.papers.exchange.packages import copy_kept
from office.papers.exchange.receipts import UNKNOWN, restore_revoked, update_register
from office.papers.exchange.scratch import scratch
from office.papers.exchange.tables import OutboxMessage, PaperCopy, copies, inbox, outbox
from office.sessions.documents.pipeline.erasure import HUB
from office.sessions.documents.redaction.outbound import outbound_enclosure

FAILURES_IN_PLACE = 3  # attempts without an answer, after which later packages go first
LONGEST_DELAY_MINUTES = 30
DOCUMENT_PATIENCE = HOUR  # then the clerk decides, and can send it again
STATUS_PATIENCE = 72 * HOUR


def post_all(job: Job, end: End) -> None:
    """Post every queued package that is due, the oldest first."""
    from office.papers.exchange.edxml.reader import read

    delayed: set[str] = set()  # the ids of documents that their updates and recalls must follow
    after = 0
    needs_probe = _sends_once(job)
    while package := _next_queued(job, after):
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
        elif package.unconfirmed or _is_delayed(job, package) or delayed & _document_ids(message):
            after = package.id
            if isinstance(message, Document):
                delayed.add(message.id)
        elif needs_probe:
            end.probe()  # an outage that is found this way leaves no package unconfirmed
            needs_probe = False
        elif _update(job, package, tried=True):
            _attempt(job, end, package, message)


def resolve_unconfirmed(tx: Change, package: int, *, arrived: bool) -> None:
    """Record the clerk's finding on a package that the axis did not confirm.

    If it has arrived it is ended, and otherwise it is sent again. One that was resolved meanwhile
    is left alone.
    """
    from office.papers.exchange.edxml.reader import read

    update = outbox.update().filter_by(id=package).where(UNCONFIRMED)
    update = update.values(
        unconfirmed=False, last_failure=None, retry_at=None, ended_at=tx.now if arrived else None
    )
    resolved = fetch_first(tx.connection, OutboxMessage, update.returning(outbox))
    if resolved and arrived and not resolved.about:
        message = read(resolved.envelope.encode())
        _record_on_copies(tx, message, message.recipients, None)
    wake(tx.connection)


def _sends_once(job: Job) -> bool:
    """Return whether a package must not be repeated when its answer is lost.

    Real axes are not known to drop a repeat, and find a package only by the id that they answered
    with.
    """
    return bool(job.settings.exchange_url) and job.settings.exchange_protocol != "simple"


def _ask_clerk(job: Job, package: OutboxMessage, message: Message) -> None:
    """Flag a package as unconfirmed, so that the clerk finds out whether it has arrived."""
    if package.about:
        query = select(inbox.c.sender_name).filter_by(id=package.about)
    else:
        query = select(copies.c.name).where(
            copies.c.document.in_(_document_ids(message)), copies.c.organ.in_(message.recipients)
        )
    with job.office.connect() as connection:
        name = connection.scalar(query.limit(1)) or ", ".join(message.recipients)
    _update(job, package, last_failure=fault_of(UserError("exchange.unconfirmed", name=name)))


def _next_queued(job: Job, after: int) -> OutboxMessage | None:
    query = select(outbox).where(QUEUED, outbox.c.id > after).order_by(outbox.c.id).limit(1)
    with job.office.connect() as connection:
        return fetch_first(connection, OutboxMessage, query)


def _update(job: Job, package: OutboxMessage, **values: object) -> bool:
    """Update a queued package. Return False if it was recalled or erased meanwhile."""
    with write(job.office) as connection:
        job.require_lease(connection)
        queued = outbox.update().filter_by(id=package.id).where(QUEUED)
        return bool(connection.execute(queued.values(values)).rowcount)


def _is_delayed(job: Job, package: OutboxMessage) -> bool:
    """Return whether a package must still wait for its next attempt.

    A time more than an hour ahead is ignored, since it means that the clock was set back.
    """
    return bool(package.retry_at and 0 < package.retry_at - job.now <= HOUR)


def _document_ids(message: Message) -> set[str]:
    """Return the ids of all documents that a message is, replaces, revokes or reports on."""
    if isinstance(message, Status):
        return {message.about.id}
    replaced = {earlier.id for earlier in message.business.replaces}
    return {message.id, *replaced, *(earlier.id for earlier in message.revoked)}


def _split_recall(job: Job, package: OutboxMessage, recall: Status) -> None:
    """Replace a recall that an earlier release queued for all recipients by one for each."""
    from office.papers.exchange.edxml.writer import serialize_message

    same = {"code": package.code, "owner": package.owner, "queued_at": package.queued_at}
    envelopes = [serialize_message(status).decode() for status in for_each_recipient(recall)]
    with write(job.office) as connection:
        job.require_lease(connection)
        connection.execute(outbox.delete().filter_by(id=package.id))
        connection.execute(outbox.insert(), [same | {"envelope": xml} for xml in envelopes])


def _is_answered(job: Job, package: OutboxMessage, message: Message) -> bool:
    """Return whether statuses that came or went since make another attempt needless."""
    if isinstance(message, Document):
        # After a refusal, a late status may be about the earlier package.
        heard = (copies.c.package == package.id) & (copies.c.status != "")
        is_new = copies.c.refused_at == ""
        if package.unconfirmed:
            is_new |= copies.c.status == StatusCode.REFUSED
        heard &= is_new
    elif message.code is StatusCode.RECALL_ASKED:
        # The codes that answer a recall (15, 16) sort after the request (13).
        heard = (copies.c.document == message.about.id) & (copies.c.recall > message.code)
    else:
        return bool(package.unconfirmed) and _is_already_reported(job, package, message)
    with job.office.connect() as connection:
        answered = set(connection.scalars(select(copies.c.organ).where(heard)))
    if package.unconfirmed:  # an axis takes one package for all recipients, unlike a folder
        return not answered.isdisjoint(message.recipients)
    return answered.issuperset(message.recipients)


def _attempt(job: Job, end: End, package: OutboxMessage, message: Message) -> None:
    """Post a package, and end, narrow or delay it according to the result.

    Raise if the failure would hit every other package too.
    """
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
    job: Job, end: End, package: OutboxMessage, message: Message, error: Refused | Rejected
) -> None:
    """Decide what to do with a package that the axis refused.

    It is ended, stripped of recipients that the axis does not list, or tried again later. We look
    for the cause ourselves, because each axis has its own codes and wording.
    """
    since = package.first_refused_at or job.now
    patience = DOCUMENT_PATIENCE if isinstance(message, Document) else STATUS_PATIENCE
    final = isinstance(error, Rejected) or job.now - since >= patience
    if isinstance(message, Status) and _is_already_reported(job, package, message):
        _end(job, package, message)
    elif package.paper and (strangers := unlisted(job, end, message.recipients, final=final)):
        _drop_recipients(job, package, message, strangers)
    elif final:
        _end(job, package, message, error)
    else:
        _delay(job, package, error, first_refused_at=since, tried=package.tried)


def _is_already_reported(job: Job, package: OutboxMessage, status: Status) -> bool:
    """Return whether this status or a later one has already been sent for the document.

    Some axes refuse a repeated status.
    """
    from office.papers.exchange.edxml.reader import read

    if status.code in (StatusCode.REFUSED, *RECALLS):
        return False
    sent = select(outbox.c.envelope).filter_by(code=package.code, paper=None)
    with job.office.connect() as connection:
        envelopes = connection.scalars(sent.where(~QUEUED, outbox.c.fault.is_(None))).all()
    return any(
        isinstance(earlier, Status)
        and earlier.about == status.about
        and status.code <= earlier.code <= StatusCode.COMPLETED
        for earlier in (read(envelope.encode()) for envelope in envelopes)
    )


def _delay(job: Job, package: OutboxMessage, error: UserError, **values: object) -> None:
    """Record a failure, and set the next attempt twice as far off as the last."""
    minutes = min(2**package.failures, LONGEST_DELAY_MINUTES)
    values |= {"failures": package.failures + 1, "last_failure": fault_of(error)}
    _update(job, package, retry_at=job.now + minutes * 60 * SECOND, **values)


def _post(job: Job, end: End, package: OutboxMessage, message: Message) -> str:
    """Write a package with its files, send it, and return the axis's receipt.

    Every attempt has the same bytes, so a lost answer makes no second document.
    """
    from office.papers.exchange.edxml.writer import write as write_package

    with scratch(job.settings) as folder, TemporaryFile(dir=folder) as whole:
        if isinstance(message, Document) and package.files:
            cleaned = (outbound_enclosure(job, digest, name) for digest, name in package.files)
            kept = ((name, copy_kept(job.settings, digest, folder)) for digest, name in cleaned)
            message = replace(message, attachments=tuple(Attachment(*item) for item in kept))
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


def _drop_recipients(
    job: Job, package: OutboxMessage, message: Message, strangers: set[str]
) -> None:
    """Remove recipients that the axis does not know. The package stays queued for the others."""
    from office.papers.exchange.edxml.writer import serialize_message

    if not (others := tuple(organ for organ in message.to if organ.id not in strangers)):
        _end(job, package, message, UserError(UNKNOWN))
        return
    narrowed = serialize_message(replace(message, to=others)).decode()
    with change(job.office, HUB, job.now) as tx:
        job.require_lease(tx.connection)
        # One that was recalled or erased meanwhile stays so.
        queued = outbox.update().filter_by(id=package.id).where(QUEUED)
        if tx.connection.execute(queued.values(envelope=narrowed)).rowcount:
            _record_on_copies(tx, message, strangers, UserError(UNKNOWN))


def _end(
    job: Job,
    package: OutboxMessage,
    message: Message,
    reason: UserError | None = None,
    receipt: str = "",
) -> None:
    """Take a package out of the queue: as sent, or as failed if there is a `reason`."""
    with change(job.office, HUB, job.now) as tx:
        job.require_lease(tx.connection)  # else its successor may have swept our files away
        ended = {
            "ended_at": job.now,
            "receipt": receipt,
            "fault": fault_of(reason) if reason else None,
        }
        tx.connection.execute(outbox.update().filter_by(id=package.id).values(ended))
        if not package.about:
            _record_on_copies(tx, message, message.recipients, reason)


def _record_on_copies(
    tx: Change, message: Message, organs: Collection[str], reason: UserError | None
) -> None:
    """Record on these bodies' copies whether the last package about a paper has left.

    The outgoing register is brought up to date with them.
    """
    document = message.id if isinstance(message, Document) else message.about.id
    theirs = copies.update().filter_by(document=document).where(copies.c.organ.in_(organs))
    noted = theirs.values(hindrance=fault_of(reason) if reason else None).returning(copies)
    if noted_copies := fetch_all(tx.connection, PaperCopy, noted):
        update_register(
            tx, noted_copies[0].paper, {line for copy in noted_copies for line in copy.lines}
        )
        restore_revoked(tx, noted_copies[0].paper)
