"""Takes uploads, tells how far the import is, and pauses, resumes or cancels it."""

import secrets
from collections import Counter
from typing import Any
from urllib.parse import urlencode

from sqlalchemy import ColumnElement, Connection, func, select
from starlette.responses import Response

from db.engine import write
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.decisions.library.act_import.jobs import (
    DISCARD,
    READ,
    RECEIVE,
    add_to_queue,
    start_reading,
)
from office.decisions.library.act_import.review import CONFIRM
from office.decisions.library.act_import.tables import (
    DIFFERS,
    DUPLICATE,
    FAILED,
    FAILED_EARLIER,
    HAS_FAILED,
    IMPORTED,
    WAITING,
    QueuedFile,
    queued_files,
)
from office.decisions.library.review import name_acts
from office.decisions.record.life.rules import LIBRARY
from office.kit.database.records import fetch_all
from office.kit.files.uploads import error_response, start_upload
from office.kit.formats import parse_id
from office.kit.jobs import enqueue, queue
from office.kit.jobs.args import FilesArgs
from office.kit.jobs.tables import ACTIVE, StoredJob, jobs
from office.sessions.documents.intake.archives import UploadedFile, size_refusal

PATH = f"{LIBRARY}/import"
FAILURES_SHOWN = 200
_ACTIVE_JOBS = select(jobs).where(jobs.c.due_at >= 0, jobs.c.state.in_(ACTIVE))
_FAILURES = select(queued_files).where(HAS_FAILED).order_by(queued_files.c.id).limit(FAILURES_SHOWN)
_DUPLICATES = (
    select(queued_files)
    .filter_by(state=DUPLICATE)
    .order_by(queued_files.c.id)
    .limit(FAILURES_SHOWN)
)


def begin_upload(request: PageRequest) -> Response:
    """Start the upload of one file."""
    if request.form.get("declared") != "yes":
        return error_response(request, UserError("intake.undeclared"))
    if not parse_id(request.form.get("position", "")):  # the first file of a drop
        with write(request.site.office) as connection:
            _restart_count(connection)
    raw_size = request.form.get("size", "")[:18]
    size = int(raw_size) if raw_size.isdecimal() else 0
    if error := size_refusal(request.site.auth.settings, size):
        member = UploadedFile(secrets.token_hex(16), request.form.get("name", ""), size, error)
        with write(request.site.office) as connection:
            add_to_queue(connection, request.acting_user, member)
        return error_response(request, error)
    return start_upload(request, RECEIVE, {})


def _restart_count(connection: Connection) -> None:
    """Reset the page's counts of read files, unless an import is still under way."""
    receiving = connection.execute(_ACTIVE_JOBS.filter_by(kind=RECEIVE.name).limit(1)).first()
    if not (receiving or count_files(connection)[WAITING]):
        connection.execute(
            queued_files.delete().where(queued_files.c.state.in_((IMPORTED, DUPLICATE, DIFFERS)))
        )
        failed = queued_files.update().filter_by(state=FAILED)
        connection.execute(failed.values(state=FAILED_EARLIER))


def count_files(connection: Connection) -> Counter[str]:
    query = select(queued_files.c.state, func.count()).group_by(queued_files.c.state)
    return Counter(dict(connection.execute(query).all()))


def load_progress(connection: Connection) -> dict[str, Any]:
    # The jobs first: one that ends in between must not leave old counts on a page at rest.
    active = set(connection.scalars(_ACTIVE_JOBS.with_only_columns(jobs.c.kind).distinct()))
    job = queue.latest_job(connection, READ)
    counts = count_files(connection)
    failed = counts[FAILED] + counts.pop(FAILED_EARLIER, 0)
    current = select(queued_files.c.path).filter_by(state=WAITING).order_by(queued_files.c.id)
    duplicates = fetch_all(connection, QueuedFile, _DUPLICATES)
    return {
        "counts": counts,
        "failed": failed,
        "job": job,
        "current": connection.scalar(current.limit(1)),
        "receiving": RECEIVE.name in active,
        "reading": READ.name in active,
        "confirming": CONFIRM.name in active,
        "failures": fetch_all(connection, QueuedFile, _FAILURES),
        "duplicates": duplicates,
        "names": name_acts(connection, {file.act for file in duplicates}),
    }


def control(request: PageRequest) -> Response:
    with write(request.site.office) as connection:
        job = queue.latest_job(connection, READ)
        match request.form.get("act"):
            case "pause" if job:
                queue.cancel(connection, READ, job)
            case "resume" if job:
                queue.resume(connection, job.id)
            case "resume":
                start_reading(connection)
            case "cancel":
                _cancel(connection)
            case "dismiss" | "dismiss_duplicates" as action:
                listed = _FAILURES if action == "dismiss" else _DUPLICATES
                shown = listed.with_only_columns(queued_files.c.id).correlate(None)
                _delete(connection, queued_files.c.id.in_(shown))
            case _:
                _answer(connection, request)
    return request.redirect(f"{PATH}?{urlencode(request.query)}")


def _answer(connection: Connection, request: PageRequest) -> None:
    """Import or erase a file with a doubtful secrecy mark, as its uploader says."""
    row = queued_files.c
    own = HAS_FAILED & row.held_file.is_not(None) & (row.owner == request.session.person)
    if id := parse_id(request.form.get("release", "")):
        again = {"state": WAITING, "file": row.held_file, "attempts": 0, "error": None}
        connection.execute(queued_files.update().where(own, row.id == id).values(again))
        start_reading(connection)
    elif id := parse_id(request.form.get("erase", "")):
        _delete(connection, own & (row.id == id))


def _delete(connection: Connection, condition: ColumnElement[bool]) -> None:
    """Take files off the list, and discard those that were held."""
    deleted = queued_files.delete().where(condition).returning(queued_files.c.held_file)
    if held := tuple(filter(None, connection.scalars(deleted))):
        enqueue(connection, DISCARD, FilesArgs(held))


def _cancel(connection: Connection) -> None:
    """Stop the import's jobs, and discard the files that have not been read."""
    for job in fetch_all(connection, StoredJob, _ACTIVE_JOBS.filter_by(kind=RECEIVE.name)):
        queue.cancel(connection, RECEIVE, job)
    connection.execute(jobs.delete().filter_by(kind=READ.name))
    unread = queued_files.delete().filter_by(state=WAITING).returning(queued_files.c.file)
    enqueue(connection, DISCARD, FilesArgs(tuple(filter(None, connection.scalars(unread)))))
