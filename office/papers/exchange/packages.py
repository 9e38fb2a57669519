"""Reads the stored packages, and checks their files for viruses, secrecy and signatures."""

from pathlib import Path

from msgspec import to_builtins
from sqlalchemy import select

from db.engine import write
from hub.errors import UserError
from hub.settings import Settings
from office.kit.changes import change
from office.kit.database.rows import Values
from office.kit.files import viruses
from office.kit.files.content import save_file, storage_key
from office.kit.files.file_types import detect_type, with_extension
from office.kit.files.store import open_store, store_errors
from office.kit.jobs import Job, Retry
from office.papers.exchange import inbox as exchange_inbox
from office.papers.exchange.edxml.faults import SECRET, BadPackage
from office.papers.exchange.edxml.messages import Attachment, Document
from office.papers.exchange.erasure import erase_package
from office.papers.exchange.level_messages import read_data
from office.papers.exchange.outbox import fault_of, update_package
from office.papers.exchange.scratch import scratch
from office.papers.exchange.signature import signature_of
from office.papers.exchange.tables import InboxMessage, State, inbox
from office.papers.incoming.signatures import report_on
from office.papers.registers.secrecy import is_stamped
from office.sessions.documents.pipeline.erasure import HUB

READINGS = 3  # so that a package which stops the worker does not hold up the others for ever


def unpack_all(job: Job) -> None:
    """Read and file every unread package, the oldest first."""
    unread = select(inbox.c.id).filter_by(state=State.UNREAD).order_by(inbox.c.id)
    with job.office.connect() as connection:
        ids = connection.scalars(unread).all()
    for done, id in enumerate(ids):
        job.progress(done, len(ids))
        with write(job.office) as connection:
            package = update_package(connection, id, readings=inbox.c.readings + 1)
        try:
            with scratch(job.settings) as folder:
                _unpack(job, package, folder)
        except BadPackage as bad:
            _give_up(job, package, bad)
        except Retry as error:
            if error.reason != viruses.SCANNER_AWAY:
                raise
            with write(job.office) as connection:  # it waits for the next round, and says why
                update_package(connection, id, readings=package.readings - 1, fault=fault_of(error))


def copy_kept(settings: Settings, digest: str, folder: Path) -> Path:
    with store_errors(), (folder / digest).open("wb") as copy:
        copy.writelines(open_store(settings).read(storage_key(digest)))
    return folder / digest


def _unpack(job: Job, package: InboxMessage, folder: Path) -> None:
    """Read one package, check and store its files, and file it. Raise BadPackage if it is unfit."""
    from office.papers.exchange.edxml.reader import read

    if package.readings > READINGS:
        raise BadPackage("exchange.reading_failed")
    assert package.raw, "a package is queued for reading only with its bytes"
    with (copy := copy_kept(job.settings, package.raw, folder)).open("rb") as raw:
        message = read(raw, folder, limit=job.settings.exchange_limit)
    signature = to_builtins(signature_of(copy, job.settings)) if message.signed else None
    attached = message.attachments if isinstance(message, Document) else ()
    for attachment in attached:
        _scan(job, attachment)
    if isinstance(message, Document) and _take_data(job, package, message):
        return
    secret = any(_is_stamped(job, attachment) for attachment in attached)
    files = [] if secret else [_store_attachment(job, attachment) for attachment in attached]
    with change(job.office, HUB, job.now) as tx:
        job.require_lease(tx.connection)
        update_package(
            tx.connection, package.id, signature=signature, warnings=message.warnings, fault=None
        )
        filer = exchange_inbox.PackageFiler(
            tx, package.id, message.sender, job.settings.exchange_organ_id
        )
        if not isinstance(message, Document):
            filer.take_status(message)
        elif secret:
            filer.refuse_secret(message)
        else:
            filer.take_document(message, files)


def _take_data(job: Job, package: InboxMessage, document: Document) -> bool:
    """Apply a document that carries a council's data. Return False if it is for the clerk.

    Its files are not stored, so they are not searched for a stamp of secrecy either.
    """
    if (data := read_data(document)) is None:
        return False
    with change(job.office, HUB, job.now) as tx:
        job.require_lease(tx.connection)
        own_id = job.settings.exchange_organ_id
        filer = exchange_inbox.PackageFiler(tx, package.id, document.sender, own_id)
        return filer.take_data(document, data)


def _scan(job: Job, attachment: Attachment) -> None:
    try:
        with attachment.open() as content:
            viruses.scan(job.settings, content)
    except UserError as error:
        if error.reason == viruses.INFECTED:
            raise BadPackage(error.reason, **error.values) from None
        raise


def _is_stamped(job: Job, attachment: Attachment) -> bool:
    with attachment.open() as content:
        return is_stamped(job, content, detect_type(content))


def _store_attachment(job: Job, attachment: Attachment) -> Values:
    """Store an attachment, check its signatures if it is a PDF, and return its columns."""
    with attachment.open() as content:
        digest, type = save_file(job.office, job.settings, content, job.now), detect_type(content)
    is_pdf = type == "pdf" or attachment.name.lower().endswith(".pdf")
    report = report_on(job.settings, digest) if is_pdf else None
    return {"file": digest, "name": with_extension(attachment.name, type), "report": report}


def _give_up(job: Job, package: InboxMessage, reason: BadPackage) -> None:
    """Mark a package as unreadable, and erase it if it is marked as secret."""
    with change(job.office, HUB, job.now) as tx:
        update_package(tx.connection, package.id, state=State.UNREADABLE, fault=fault_of(reason))
        if reason.reason == SECRET:
            erase_package(tx, package)
