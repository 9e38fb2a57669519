"""The jobs that install a model from Hugging Face or from an upload."""

from msgspec import Struct
from sqlalchemy import select

from db.engine import write
from hub.errors import UserError
from hub.meeting.base import SECOND
from office.administration.admin.models import install
from office.kit.database.records import fetch_first
from office.kit.files.tables import StoredUpload, uploads
from office.kit.files.upload_jobs import delete_parts, open_upload
from office.kit.jobs import Job, JobKind, Outcome, Retry
from office.kit.jobs.args import UploadArgs
from office.kit.jobs.queue import run_again
from office.text.ml_models import store
from office.text.ml_models.choices import choices_for

BUSY_PAUSE = 2 * SECOND


class DownloadArgs(Struct, frozen=True):
    purpose: str
    model: str
    title: str  # for the job's title


def download(job: Job[DownloadArgs]) -> Outcome:
    choice = choices_for(job.args.purpose)[job.args.model]
    try:
        install.install_choice(job.settings, choice, job.progress)
    except store.Busy:
        run_again(job, BUSY_PAUSE)
    return Outcome("models.ready")


def receive(job: Job[UploadArgs]) -> Outcome | None:
    """Add an uploaded file to its model, and delete the upload's parts."""
    with job.office.connect() as connection:
        upload = fetch_first(
            connection, StoredUpload, select(uploads).filter_by(id=job.args.upload)
        )
    if upload is None:
        raise UserError("files.upload_gone")
    if not upload.parts:  # an earlier attempt took the file but died before reporting success
        return None
    purpose = upload.args["purpose"]
    try:
        with store.locked(job.settings, purpose) as scratch, open_upload(job, upload) as content:
            is_installed = install.add_upload(
                job.settings, purpose, upload.name, content, scratch, job.progress
            )
    except store.Busy:
        run_again(job, BUSY_PAUSE)
    except Retry:
        raise
    except UserError:
        delete_parts(job, upload)  # gigabytes that no attempt will read again
        raise
    with write(job.office) as connection:
        connection.execute(uploads.update().filter_by(id=upload.id).values(parts=[]))
    delete_parts(job, upload)
    return Outcome("models.ready") if is_installed else None


DOWNLOAD = JobKind("models.download_job", download, args=DownloadArgs, heavy=True)
RECEIVE = JobKind("models.upload_job", receive, args=UploadArgs, heavy=True)
