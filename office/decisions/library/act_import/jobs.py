"""The background jobs that import uploaded acts.

One job for each upload unpacks it into the queue. A single job reads the queue, file by file.
"""

from contextlib import suppress
from functools import partial
from tempfile import TemporaryFile
from time import monotonic
from typing import NoReturn

from sqlalchemy import Connection, func, select

from db.engine import write
from hub.auth.audit import ActingUser
from hub.clock import machine_time
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.vote_signal import POLL_SECONDS, should_wait_for_vote
from hub.web.download import safe_name
from office.decisions.library.act_import.rules import (
    DOUBTFUL,
    MAX_FILES,
    SECRET,
    SERVER_ERRORS,
    unpack,
)
from office.decisions.library.act_import.tables import (
    FAILED,
    HAS_FAILED,
    IMPORTED,
    WAITING,
    QueuedFile,
    queued_files,
)
from office.decisions.library.adding import Added
from office.kit.database.records import fetch_first
from office.kit.database.rows import Values
from office.kit.files.content import save_file, storage_key
from office.kit.files.store import open_store, store_errors
from office.kit.files.tables import StoredUpload, uploads
from office.kit.jobs import Job, JobKind, Outcome, Retry, enqueue
from office.kit.jobs.args import FilesArgs, UploadArgs
from office.kit.jobs.queue import give_way, latest_job, run_again
from office.kit.jobs.tables import jobs
from office.kit.registry import job_kinds
from office.sessions.documents.intake.archives import UploadedFile
from office.sessions.documents.intake.jobs import receive_upload
from office.sessions.documents.pipeline.erasure import discard
from office.sessions.documents.pipeline.traces import overwrite_deleted

TURN_SECONDS = 10.0  # then other jobs go first
MAX_ATTEMPTS = 3  # at one file, in case it is what kills the worker
_NEXT = select(queued_files).filter_by(state=WAITING).order_by(queued_files.c.id).limit(1)


def add_to_queue(
    connection: Connection, user: ActingUser, member: UploadedFile, digest: str | None = None
) -> None:
    """Queue a stored file, or record why a member is refused.

    Either replaces an earlier failure.
    """
    if _is_queued(connection, member):
        return
    path = "/".join(map(safe_name, member.path.split("/")[-5:]))
    upload = member.place.partition("/")[0]  # one archive may hold two files of one name
    is_earlier = ~queued_files.c.origin.startswith(f"{upload}/", autoescape=True)
    connection.execute(queued_files.delete().where(HAS_FAILED, is_earlier).filter_by(path=path))
    values = (
        _failure(member.content) if isinstance(member.content, UserError) else {"state": WAITING}
    )
    statement = queued_files.insert().values(
        origin=member.place,
        path=path,
        owner=user.actor,
        address=user.address,
        file=digest,
        added_at=machine_time(),
    )
    connection.execute(statement.values(values))
    if digest:
        start_reading(connection)


def start_reading(connection: Connection) -> None:
    """Queue the reading job unless there is one. One that a clerk has paused stays paused."""
    if latest_job(connection, READ) is None:
        enqueue(connection, READ)


def _is_queued(connection: Connection, member: UploadedFile) -> bool:
    return bool(connection.scalar(select(queued_files.c.id).filter_by(origin=member.place)))


def _failure(error: UserError) -> Values:
    return {"state": FAILED, "error": {"key": error.reason, "values": error.values}}


def _unpack(job: Job, upload: StoredUpload, whole: UploadedFile) -> None:
    """Store each file of an upload and queue it, skipping those that an earlier run queued."""
    user = ActingUser(upload.owner, upload.address)
    began = monotonic()
    for number, member in enumerate(unpack(job.settings, whole)):
        job.progress(number, 0)
        with job.office.connect() as connection:
            if _is_queued(connection, member):
                began = monotonic()
                continue
            waiting = select(func.count()).where(queued_files.c.state == WAITING)
            if connection.execute(waiting).scalar_one() >= MAX_FILES:
                raise UserError("jobs.queue_full")
        _yield_to_vote(job)
        digest = None
        if not isinstance(member.content, UserError):
            digest = save_file(job.office, job.settings, member.content, machine_time())
        with write(job.office) as connection:
            job.require_lease(connection)
            add_to_queue(connection, user, member, digest)
        if monotonic() - began > TURN_SECONDS:
            give_way(job, job_kinds().keys() - {READ.name, RECEIVE.name})


def _unpacking_stopped(connection: Connection, args: UploadArgs, reason: Outcome | None) -> None:
    upload = connection.execute(select(uploads).filter_by(id=args.upload)).first()
    if upload and upload.name:
        error = UserError(reason.key, **reason.values) if reason else UserError("intake.stopped")
        member = UploadedFile(f"{upload.id} stopped", upload.name, upload.size, error)
        add_to_queue(connection, ActingUser(upload.owner, upload.address), member)


def _read_queue(job: Job) -> None:
    """Import the waiting files in order, letting other jobs run between turns."""
    began = monotonic()
    while queued := _take_next(job):
        try:
            key, outcome = _import(job, queued)
            values: Values = {"state": outcome.value, "act": key}
        except UserError as error:
            if error.reason == "pipeline.interrupted":
                continue
            if error.reason in SERVER_ERRORS:
                _retry_later(job, error)
            # As with session papers, the name of a secret file is erased too.
            values = _failure(error) | ({"path": ""} if error.reason == SECRET else {})
            values |= {"held_file": queued.file} if error.reason == DOUBTFUL else {}
        _finish(job, queued, values)
        if monotonic() - began > TURN_SECONDS:
            give_way(job, job_kinds())


def _retry_later(job: Job, error: UserError) -> NoReturn:
    """Postpone the job after an error of the server, which does not count against the file."""
    with write(job.office) as connection:
        _reset_attempts(connection)
    raise Retry(error.reason, **error.values) from error


def _yield_to_vote(job: Job) -> None:
    """End this run and schedule another if a vote is open."""
    if should_wait_for_vote(job.settings.data_dir):
        run_again(job, POLL_SECONDS * SECOND)


def _take_next(job: Job) -> QueuedFile | None:
    """Return the next waiting file and count the attempt. Delete the job if none is left."""
    _yield_to_vote(job)
    job.progress(0, 0)
    with write(job.office) as connection:
        job.require_lease(connection)
        if queued := fetch_first(connection, QueuedFile, _NEXT):
            statement = queued_files.update().filter_by(id=queued.id)
            connection.execute(statement.values(attempts=queued.attempts + 1))
        else:  # in this transaction, so that the next file to arrive starts a new job
            connection.execute(jobs.delete().filter_by(id=job.id))
    return queued


def _import(job: Job, queued: QueuedFile) -> Added:
    """Import a queued file, or refuse it if it has been tried too often."""
    from office.decisions.library.act_import.operations import (
        import_file,  # a hub need not load the readers
    )

    if queued.attempts >= MAX_ATTEMPTS:
        raise UserError("pipeline.crashed")
    assert queued.file is not None  # only a file that was read or refused has none
    user = ActingUser(queued.owner, queued.address)
    name = queued.path.rpartition("/")[2]
    with TemporaryFile(dir=job.settings.data_dir) as file:
        with store_errors():
            file.writelines(open_store(job.settings).read(storage_key(queued.file)))
        released = queued.held_file is not None
        return import_file(
            job.office, job.settings, user, file, name, job.progress, released=released
        )


def _finish(job: Job, queued: QueuedFile, values: Values) -> None:
    """Store a file's outcome, and discard its content unless it was imported or is held."""
    with write(job.office) as connection:
        statement = queued_files.update().filter_by(id=queued.id, state=WAITING)
        connection.execute(statement.values({"file": None, "held_file": None, **values}))
        # After progress, earlier failures no longer count towards giving the job up.
        connection.execute(jobs.update().filter_by(id=job.id).values(attempts=1, outcome=None))
    if values["state"] != IMPORTED and queued.file and "held_file" not in values:
        discard(job.office, job.settings, [queued.file])
    if "path" in values:
        with suppress(Retry):  # a reader holds SQLite's log, which later writes overwrite
            overwrite_deleted(job.office)


def _reset_attempts(connection: Connection, *_: object) -> None:
    tried = queued_files.update().filter_by(state=WAITING).where(queued_files.c.attempts > 0)
    connection.execute(tried.values(attempts=0))


def _discard(job: Job[FilesArgs]) -> None:
    discard(job.office, job.settings, job.args.files)


RECEIVE = JobKind(
    "act_import.receive",
    partial(receive_upload, _unpack),
    args=UploadArgs,
    quiet=True,
    stopped=_unpacking_stopped,
)
READ = JobKind("act_import.read", _read_queue, heavy=True, stopped=_reset_attempts)
# Files that were never read were never checked for stamps, so they do not wait for the clean-up.
DISCARD = JobKind("act_import.discard", _discard, args=FilesArgs)
