"""The job that takes in an upload once it is complete."""

from collections.abc import Callable
from functools import partial

from msgspec import convert
from sqlalchemy import Connection, select

from db.engine import write
from hub.errors import UserError
from office.kit.database.records import fetch_first
from office.kit.files.store import open_store, store_errors
from office.kit.files.tables import StoredUpload, uploads
from office.kit.files.upload_jobs import open_upload
from office.kit.files.uploads import part_key
from office.kit.jobs import Job, JobKind, Outcome
from office.kit.jobs.args import UploadArgs
from office.kit.jobs.queue import replace_args
from office.sessions.documents.intake.archives import MOST_FILES, UploadedFile
from office.sessions.documents.intake.operations import Delivery, admit, take


def receive_upload(
    keep: Callable[[Job, StoredUpload, UploadedFile], None], job: Job[UploadArgs]
) -> None:
    """Hand a finished upload to `keep`, and then delete its name and its parts."""
    with job.office.connect() as connection:
        upload = fetch_first(
            connection, StoredUpload, select(uploads).filter_by(id=job.args.upload)
        )
    if upload is None:
        raise UserError("files.upload_gone")
    if upload.name:  # else an earlier attempt has taken all of it
        # Each file is scanned when it is read, so that one virus does not refuse a whole archive.
        with open_upload(job, upload, scan=False) as content:
            keep(job, upload, UploadedFile(upload.id, upload.name, upload.size, content))
        with write(job.office) as connection:
            connection.execute(uploads.update().filter_by(id=upload.id).values(name=""))
            replace_args(connection, job, UploadArgs(upload.id))
    with store_errors():  # at once: the parts may hold a secret
        for part in upload.parts:
            open_store(job.settings).delete(part_key(upload.id, part))


def _take(job: Job, upload: StoredUpload, whole: UploadedFile) -> None:
    """Unpack a finished upload, and add each of its files to the session's intake."""

    def progress(done: int) -> None:
        job.progress(done, MOST_FILES)

    take(job.office, job.settings, convert(upload.args, Delivery), whole, progress)


def _stopped(connection: Connection, args: UploadArgs, reason: Outcome | None) -> None:
    """Record an upload as refused when its job is stopped."""
    upload = connection.execute(select(uploads).filter_by(id=args.upload)).first()
    if upload and upload.name:
        error = UserError(reason.key, **reason.values) if reason else UserError("intake.stopped")
        file = UploadedFile(f"{upload.id} stopped", upload.name, upload.size, error)
        admit(connection, convert(upload.args, Delivery), file)


RECEIVE = JobKind(
    "intake.receive", partial(receive_upload, _take), args=UploadArgs, quiet=True, stopped=_stopped
)
