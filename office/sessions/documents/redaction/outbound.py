"""The one way by which a stored file leaves the office: without hidden content.

Each file is examined once, when it is uploaded or first asked for, so it does not matter which
release has stored or published it. The stored file never changes; a cleaned copy stands in for it.
"""

from collections.abc import Callable, Collection, Iterator
from pathlib import Path
from threading import BoundedSemaphore
from time import monotonic

from msgspec import Struct
from sqlalchemy import Connection, Engine, exists, func, select, true
from starlette.responses import Response

from db.engine import write
from hub.clock import machine_time
from hub.errors import UserError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.kit.database.records import fetch_first
from office.kit.files.content import inspect_file, send_file, stored_content
from office.kit.files.file_types import with_extension
from office.kit.files.tables import files
from office.kit.jobs import Job, JobKind, Retry, enqueue
from office.kit.jobs.queue import latest_job
from office.kit.jobs.tables import ACTIVE
from office.sessions.documents.content import Findings
from office.sessions.documents.redaction.tables import OutboundFile, outbound_files

WAIT_SECONDS = 20  # for somebody at a page; a job takes over after that
KEEPS_FORMAT = ("pdf", "jpg", "png", "docx", "xlsx", "pptx", "odt", "ods", "odp")
BECOMES_PDF = ("doc", "xls", "ppt", "rtf", "gif", "tif", "webp", "heic")  # if it may hide anything
_BUSY = "redaction.being_cleaned"
_TURNS = BoundedSemaphore(2)  # anybody may ask the portal for a file

type Progress = Callable[[int, int], None]


class _Damaged(UserError):
    """A stored file differs from its digest. Checking it says nothing about the repaired one."""

    def __init__(self) -> None:
        super().__init__("files.missing")


class FileArgs(Struct, frozen=True):
    file: str


def outbound_file(office: Engine, settings: Settings, digest: str, job: Job | None = None) -> str:
    """Return the digest of the file that may go out in place of a stored one.

    Call it outside any transaction. Raise UserError if the file cannot be cleaned, or, without a
    `job`, not soon enough.
    """
    return _outbound(office, settings, digest, job).copy or digest


def outbound_original(office: Engine, settings: Settings, digest: str) -> str | None:
    """Return the digest of an original for an archive: cleaned, unless it is signed.

    Return None if it cannot be cleaned in its own format. This may take minutes.
    """
    try:
        found = _known(office, digest) or _examine(office, settings, digest, lambda *_: None, False)
    except Retry:
        raise
    except _Damaged:
        return digest  # the archive refuses it by name
    except UserError:
        return None
    if found.signed or not found.copy:
        return digest
    return found.copy if _type_of(office, found.copy) == _type_of(office, digest) else None


def is_signed(office: Engine, settings: Settings, digest: str) -> bool:
    """Return whether a stored file has a digital signature. This may take minutes."""
    from office.sessions.documents.pipeline import workspace  # a hub need not load it

    try:
        found = _known(office, digest) or _examine(office, settings, digest, lambda *_: None, False)
        if found.signed or _type_of(office, digest) != "pdf":
            return found.signed
        with workspace.open_bench(settings) as bench:  # one that hides nothing is not noted so
            workspace.fetch(office, settings, bench, digest)
            bench.child.ask(object, "open", True)
            return bench.child.ask(Findings, "strip").signed
    except Retry:
        raise
    except UserError:
        return False


def outbound_enclosure(job: Job, digest: str, name: str) -> tuple[str, str]:
    found = _outbound(job.office, job.settings, digest, job)
    if found.signed or not found.copy:
        return digest, name
    return found.copy, with_extension(name, _type_of(job.office, found.copy))


def outbound_content(office: Engine, settings: Settings, digest: str) -> Path | Iterator[bytes]:
    return stored_content(settings, outbound_file(office, settings, digest))


def send_outbound(
    request: PageRequest, digest: str, name: str, *, inline: bool = False
) -> Response:
    """Respond with a stored file without its hidden content. The caller must check permissions."""
    office = request.site.office
    file = outbound_file(office, request.site.auth.settings, digest)
    name = name if file == digest else with_extension(name, _type_of(office, file))
    return send_file(request, file, name, inline=inline)


def note_clean(connection: Connection, digest: str) -> None:
    _note(connection, OutboundFile(source=digest, copy=None, signed=False))


def note_copy(connection: Connection, source: str, copy: str, *, signed: bool) -> None:
    """Record the cleaned copy that goes out in place of a file, instead of any earlier one."""
    connection.execute(outbound_files.delete().filter_by(source=source))
    _note(connection, OutboundFile(source=source, copy=copy, signed=signed))


def is_clean(connection: Connection, digest: str) -> bool:
    clean = select(outbound_files.c.source).filter_by(source=digest, copy=None)
    return connection.scalar(clean) is not None


def forget_deleted(connection: Connection, among: Collection[str] | None = None) -> list[str]:
    """Forget the files that were deleted or erased. Return their copies, to be discarded."""
    source = outbound_files.c.source
    is_kept = exists().where(files.c.digest == source, files.c.erased.is_(None))
    gone = outbound_files.delete().where(~is_kept, true() if among is None else source.in_(among))
    return list(filter(None, connection.scalars(gone.returning(outbound_files.c.copy))))


def _outbound(office: Engine, settings: Settings, digest: str, job: Job | None) -> OutboundFile:
    if known := _known(office, digest):
        return known
    if job:
        return _examine(office, settings, digest, lambda *_: job.progress(0, 0), True)
    deadline = monotonic() + WAIT_SECONDS

    def check_time(_done: int, _total: int) -> None:
        if monotonic() > deadline:
            with write(office) as connection:
                enqueue(connection, CLEAN_FILE, FileArgs(digest))
            raise UserError(_BUSY)

    with office.connect() as connection:
        queued = latest_job(connection, CLEAN_FILE, file=digest)
    if (queued and queued.state in ACTIVE) or not _TURNS.acquire(timeout=WAIT_SECONDS):
        raise UserError(_BUSY)
    try:
        return _known(office, digest) or _examine(office, settings, digest, check_time, True)
    finally:
        _TURNS.release()


def _known(office: Engine, digest: str) -> OutboundFile | None:
    with office.connect() as connection:
        query = select(outbound_files).filter_by(source=digest)
        return fetch_first(connection, OutboundFile, query)


def _examine(
    office: Engine, settings: Settings, digest: str, progress: Progress, may_convert: bool
) -> OutboundFile:
    found = OutboundFile(source=digest, copy=None, signed=False)
    if _type_of(office, digest) not in (*KEEPS_FORMAT, *BECOMES_PDF):
        return found
    from office.sessions.documents.pipeline import workspace  # a hub need not load them
    from office.sessions.documents.redaction.inspection import clean_file

    with workspace.open_bench(settings) as bench:
        type = workspace.fetch(office, settings, bench, digest)
        if inspect_file(bench.source, 0).digest != digest:
            raise _Damaged
        has_copy, signed = clean_file(bench, type, progress, may_convert=may_convert)
        if has_copy:
            copy = workspace.store(office, settings, bench.made, machine_time())
            found = OutboundFile(source=digest, copy=copy, signed=signed)
    with write(office) as connection:
        _note(connection, found)
        if found.copy:
            note_clean(connection, found.copy)
    return found


def _note(connection: Connection, found: OutboundFile) -> None:
    known = select(func.count()).where(outbound_files.c.source == found.source)
    if not connection.scalar(known):
        values = {"source": found.source, "copy": found.copy, "signed": found.signed}
        connection.execute(outbound_files.insert().values(values))


def _type_of(office: Engine, digest: str) -> str:
    with office.connect() as connection:
        return connection.scalar(select(files.c.type).filter_by(digest=digest)) or ""


def _clean(job: Job[FileArgs]) -> None:
    outbound_file(job.office, job.settings, job.args.file, job)


CLEAN_FILE = JobKind("redaction.cleaning_file", _clean, args=FileArgs, quiet=True, heavy=True)
