"""The page of long jobs: one's own, and for technicians those of the server itself."""

from __future__ import annotations

import re
from datetime import timedelta
from typing import TYPE_CHECKING

from sqlalchemy import select

from db.engine import write
from hub.auth.doors import DAY
from hub.auth.posts import POST_HOLDERS
from hub.meeting.base import Refused
from hub.web.pages import HUMANS, TECHNICAL
from office.kit.jobs import Job, JobKind, queue
from office.kit.jobs.tables import State, jobs
from office.kit.jobs.telling import PATH, describe
from office.kit.registry import job_kinds
from office.kit.rendering import show
from office.kit.slice import Area, Entry, Page, Slice

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask

SHOWN = 100
KEPT = 30 * DAY


def front(ask: Ask) -> Response:
    """Show what runs first, then the newest."""
    newest = select(jobs).order_by(jobs.c.due_at.is_(None), jobs.c.id.desc()).limit(SHOWN)
    of_note = jobs.c.periodic.is_not(None) | (jobs.c.state != State.DONE)
    servers = newest.filter_by(owner=None).where(of_note)
    with ask.site.office.connect() as connection:
        own = connection.execute(newest.filter_by(owner=ask.session.person)).all()
        other = connection.execute(servers).all() if ask.here.may(TECHNICAL) else ()
    mine, server = ([describe(ask, job) for job in some] for some in (own, other))
    return show(ask, "jobs/front.html", mine=mine, server=server)


def act(ask: Ask) -> Response:
    """Stop a job, let it go on, or take one that has ended off the list."""
    number = int(ask.path["job"]) if re.fullmatch(r"\d{1,9}", ask.path["job"]) else 0
    with write(ask.site.office) as connection:
        job = connection.execute(select(jobs).filter_by(id=number)).first()
        owners = (ask.session.person, None) if ask.here.may(TECHNICAL) else (ask.session.person,)
        if job is None or job.owner not in owners or job.kind not in job_kinds():
            raise Refused("doors.no_page")
        match ask.form.get("act"):
            case "stop":
                queue.cancel(connection, job_kinds()[job.kind], job)
            case "resume":
                queue.resume(connection, job.id)
            case "dismiss":
                connection.execute(jobs.delete().filter_by(id=job.id, due_at=None))
    back = ask.form.get("back", "")
    return ask.go(back if back.startswith("/office/") else PATH)


def forget_ended(job: Job) -> None:
    with write(job.office) as connection:
        ended = jobs.delete().filter_by(due_at=None)
        connection.execute(ended.where(jobs.c.updated_at < job.now - KEPT))


SLICE = Slice(
    pages=[
        Page(PATH, HUMANS | POST_HOLDERS, get=front),
        Page(f"{PATH}/{{job}}", HUMANS | POST_HOLDERS, post=act),
    ],
    entries=[Entry(Area.TODAY, "jobs.title", PATH)],
    jobs=[JobKind("jobs.forget_ended", forget_ended, every=timedelta(days=1))],
)
