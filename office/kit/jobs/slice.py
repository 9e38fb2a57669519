"""Pages that list a user's jobs and, for technicians, the server's jobs."""

import re
from datetime import timedelta

from sqlalchemy import ColumnElement, Connection, func, select
from starlette.responses import Response

from db.engine import write
from hub.auth.posts import POST_HOLDERS
from hub.auth.service import DAY
from hub.catalogue import text
from hub.errors import NotFound
from hub.web.requests import PageRequest
from office.kit.database.records import fetch_all, fetch_first
from office.kit.files import held_uploads
from office.kit.files.tables import DISMISSED, files
from office.kit.jobs import Job, JobKind, queue
from office.kit.jobs.display import HELD, PATH, describe
from office.kit.jobs.tables import ACTIVE, State, StoredJob, jobs
from office.kit.registry import job_kinds
from office.kit.rendering import render
from office.kit.roles import OFFICE, TECHNICAL
from office.kit.slice import Area, Entry, Page, Slice
from office.kit.today import Todo

MAX_LISTED = 100
RETENTION = 30 * DAY


def user_jobs(request: PageRequest) -> Response:
    return _render_list(request, "jobs.mine", jobs.c.owner == request.session.person)


def server_jobs(request: PageRequest) -> Response:
    of_note = jobs.c.periodic.is_not(None) | (jobs.c.state != State.DONE)
    return _render_list(request, "jobs.server", jobs.c.owner.is_(None) & of_note)


def count_failed(request: PageRequest) -> int:
    failed = jobs.c.owner.is_(None), jobs.c.state.in_((State.GIVEN_UP, State.REFUSED))
    return request.db.execute(select(func.count()).where(*failed)).scalar_one()


def todos(request: PageRequest) -> list[Todo]:
    query = select(jobs).filter_by(owner=request.session.person).order_by(jobs.c.id.desc()).limit(5)
    is_open = jobs.c.state.in_((*ACTIVE, State.GIVEN_UP))
    is_open |= jobs.c.outcome["key"].as_string() == HELD
    rows = fetch_all(request.db, StoredJob, query.where(is_open))
    look = text(request.user.language, "jobs.look")
    return [
        Todo(title=job.title, detail=job.outcome, path=PATH, act=look, running=job.busy)
        for job in (describe(request, row) for row in rows)
    ]


def _render_list(request: PageRequest, title_key: str, condition: ColumnElement[bool]) -> Response:
    newest = select(jobs).order_by(jobs.c.due_at.is_(None), jobs.c.id.desc()).limit(MAX_LISTED)
    listed = fetch_all(request.db, StoredJob, newest.where(condition))
    summaries = [describe(request, job) for job in listed]
    return render(request, "jobs/front.html", whose=title_key, jobs=summaries)


def update_job(request: PageRequest) -> Response:
    number = int(request.path["job"]) if re.fullmatch(r"\d{1,9}", request.path["job"]) else 0
    with write(request.site.office) as connection:
        job = fetch_first(connection, StoredJob, select(jobs).filter_by(id=number))
        owners: list[str | None] = [request.session.person]
        if request.user.may(TECHNICAL):
            owners.append(None)  # the server's own jobs
        if job is None or job.owner not in owners or job.kind not in job_kinds():
            raise NotFound
        match request.form.get("act"):
            case "stop":
                queue.cancel(connection, job_kinds()[job.kind], job)
            case "resume":
                queue.resume(connection, job.id)
            case "release" if describe(request, job).held:
                held_uploads.release(connection, job.id)
            case "erase" if describe(request, job).held:
                held_uploads.erase(connection, request.site.auth.settings, job.id)
            case "dismiss":
                _dismiss(connection, job)
    back = request.form.get("back", "")
    return request.redirect(back if back.startswith("/office/") else PATH)


def _dismiss(connection: Connection, job: StoredJob) -> None:
    deleted = connection.execute(jobs.delete().filter_by(id=job.id, due_at=None)).rowcount
    if deleted and job.outcome and job.outcome.get("is_file"):
        made = files.update().filter_by(digest=job.outcome["values"].get("digest"))
        connection.execute(made.values(used_at=DISMISSED))


def delete_old_jobs(job: Job) -> None:
    with write(job.office) as connection:
        ended = jobs.delete().filter_by(due_at=None)
        connection.execute(ended.where(jobs.c.updated_at < job.now - RETENTION))


SLICE = Slice(
    pages=[
        Page(PATH, OFFICE | POST_HOLDERS, get=user_jobs),
        Page(f"{PATH}/server", TECHNICAL, get=server_jobs),
        Page(f"{PATH}/{{job}}", OFFICE | POST_HOLDERS, post=update_job),
    ],
    entries=[
        Entry(
            Area.SETTINGS,
            "jobs.title",
            f"{PATH}/server",
            count_failed,
            parent="/office/admin/health",
        )
    ],
    today=todos,
    jobs=[JobKind("jobs.forget_ended", delete_old_jobs, every=timedelta(days=1), deletes=True)],
)
