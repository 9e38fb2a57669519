"""The job that assembles an upload's parts, stores the file and passes it to its handler."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from tempfile import TemporaryFile
from typing import IO, Any

from msgspec import Struct
from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.errors import UserError
from hub.settings import Settings
from hub.web.download import safe_name
from office.kit.changes import Change, change
from office.kit.database.records import fetch_first
from office.kit.files import viruses
from office.kit.files.content import save_file
from office.kit.files.encryption import SEALED, encrypt_file, key_for
from office.kit.files.file_types import detect_type, with_extension
from office.kit.files.store import open_store, require_disk_space, store_errors
from office.kit.files.tables import StoredUpload, uploads
from office.kit.files.uploads import part_key
from office.kit.jobs import Job, JobKind, Outcome
from office.kit.jobs.args import UploadArgs


class ReceivedFile(Struct, frozen=True):
    """A completed upload, with the `args` given to `start_upload`."""

    digest: str
    name: str
    type: str
    args: dict[str, Any]
    size: int
    finding: object = None  # what `screen` returned


UploadHandler = Callable[[Change, ReceivedFile], Outcome | None]
UploadSequel = Callable[[Change, Settings, ReceivedFile], None]
UploadValidator = Callable[[Job, StoredUpload, IO[bytes], str], object]  # the last is the file type


def upload_job(
    name: str,
    keep: UploadHandler,
    screen: UploadValidator | None = None,
    then: UploadSequel | None = None,
) -> JobKind[UploadArgs]:
    """Return a job kind that calls `keep` once per upload, in a change made as the uploader.

    `screen` inspects the file before it is stored, and may raise UserError.
    `then` follows `keep` in a change of its own, so the file stays if it refuses.
    """
    return JobKind(name, partial(_receive, keep, screen, then), args=UploadArgs)


def _receive(
    keep: UploadHandler,
    screen: UploadValidator | None,
    then: UploadSequel | None,
    job: Job[UploadArgs],
) -> Outcome | None:
    with job.office.connect() as connection:
        upload = fetch_first(
            connection, StoredUpload, select(uploads).filter_by(id=job.args.upload)
        )
    if upload is None:
        raise UserError("files.upload_gone")
    if not upload.parts:  # an earlier attempt stored the file but died before reporting success
        return None
    with open_upload(job, upload) as content:
        if not (type := detect_type(content)):
            raise UserError("files.unknown_type")
        finding = screen(job, upload, content, type) if screen else None
        digest = _save(job, upload, content)
    name = safe_name(with_extension(upload.name, type))
    file = ReceivedFile(digest, name, type, upload.args, upload.size, finding)
    uploader = ActingUser(upload.owner, upload.address)
    with change(job.office, uploader, job.now) as tx:
        job.require_lease(tx.connection)
        statement = uploads.update().filter_by(id=upload.id).values(parts=[])
        if not tx.connection.execute(statement).rowcount:
            raise UserError("files.upload_gone")
        outcome = keep(tx, file)
    delete_parts(job, upload)
    if then:
        with change(job.office, uploader, job.now) as tx:
            then(tx, job.settings, file)
    return outcome


def delete_parts(job: Job, upload: StoredUpload) -> None:
    with suppress(OSError):  # the clean-up job deletes any that remain
        for part in upload.parts:
            open_store(job.settings).delete(part_key(upload.id, part))


def _save(job: Job, upload: StoredUpload, content: IO[bytes]) -> str:
    """Store an upload's content, encrypted if its arguments ask for that. Return its digest."""
    if SEALED not in upload.args:
        return save_file(job.office, job.settings, content, job.now)
    require_disk_space(job.settings, job.settings.data_dir, 2 * upload.size)
    with TemporaryFile(dir=job.settings.data_dir) as encrypted:
        encrypted.writelines(encrypt_file(key_for(job.settings, upload.args[SEALED]), content))
        return save_file(job.office, job.settings, encrypted, job.now)


def _decrypt_part(job: Job, upload: StoredUpload, part: Iterator[bytes]) -> Iterator[bytes]:
    if SEALED not in upload.args:
        return part
    try:
        return iter([key_for(job.settings, upload.args[SEALED]).unseal(b"".join(part))])
    except ValueError:
        raise UserError("files.upload_gone") from None


@contextmanager
def open_upload(job: Job, upload: StoredUpload, *, scan: bool = True) -> Iterator[IO[bytes]]:
    """Yield an upload's parts joined in an anonymous temporary file, after the virus scan.

    `scan=False` is for a caller that unpacks the upload and has each of its files scanned.
    """
    store = open_store(job.settings)
    scratch = job.settings.data_dir  # /tmp may be in memory
    require_disk_space(job.settings, scratch, 2 * upload.size)
    with store_errors(), TemporaryFile(dir=scratch) as content:
        for number, part in enumerate(upload.parts):
            job.progress(number, len(upload.parts))
            content.writelines(_decrypt_part(job, upload, store.read(part_key(upload.id, part))))
        if content.tell() != upload.size:
            raise UserError("files.upload_gone")
        if scan:
            _scan(job, upload, content)
        yield content


def _scan(job: Job, upload: StoredUpload, content: IO[bytes]) -> None:
    """Scan an upload for viruses. If it is infected, delete its parts before raising the error."""
    try:
        viruses.scan(job.settings, content)
    except UserError as error:
        if error.reason == viruses.INFECTED:
            delete_parts(job, upload)
        raise
