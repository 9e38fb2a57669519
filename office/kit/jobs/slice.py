"""The pages of long jobs: one's own, and for technicians those of the server itself."""

from __future__ import annotations

import re
from datetime import timedelta
from typing import TYPE_CHECKING

from sqlalchemy import ColumnElement, func, select

from db.engine import write
from hub.auth.doors import DAY
from hub.auth.posts import POST_HOLDERS
from hub.catalogue import text
from hub.meeting.base import Refused
from office.kit.jobs import Job, JobKind, queue
from office.kit.jobs.tables import ACTIVE, State, jobs
from office.kit.jobs.telling import PATH, describe
from office.kit.registry import job_kinds
from office.kit.rendering import show
from office.kit.roles import OFFICE, TECHNICAL
from office.kit.slice import Area, Entry, Page, Slice
from office.kit.today import Todo

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask

SHOWN = 100
KEPT = 30 * DAY


def mine(ask: Ask) -> Response:
    return _list(ask, "jobs.mine", jobs.c.owner == ask.session.person)


def servers(ask: Ask) -> Response:
    """Show the periodic jobs, and those of nobody that have not ended well."""
    of_note = jobs.c.periodic.is_not(None) | (jobs.c.state != State.DONE)
    return _list(ask, "jobs.server", jobs.c.owner.is_(None) & of_note)


def count_failed(ask: Ask) -> int:
    failed = jobs.c.owner.is_(None), jobs.c.state.in_((State.GIVEN_UP, State.REFUSED))
    with ask.site.office.connect() as connection:
        return connection.execute(select(func.count()).where(*failed)).scalar_one()


def todos(ask: Ask) -> list[Todo]:
    """Put on the first page what runs for the visitor, and what has stopped and could go on."""
    own = select(jobs).filter_by(owner=ask.session.person).order_by(jobs.c.id.desc()).limit(5)
    with ask.site.office.connect() as connection:
        found = connection.execute(own.where(jobs.c.state.in_((*ACTIVE, State.GIVEN_UP)))).all()
    look = text(ask.here.language, "jobs.look")
    return [
        Todo(title=job.title, detail=job.outcome, path=PATH, act=look, running=job.busy)
        for job in (describe(ask, row) for row in found)
    ]


def _list(ask: Ask, whose: str, which: ColumnElement[bool]) -> Response:
    newest = select(jobs).order_by(jobs.c.due_at.is_(None), jobs.c.id.desc()).limit(SHOWN)
    with ask.site.office.connect() as connection:
        found = [describe(ask, job) for job in connection.execute(newest.where(which))]
    return show(ask, "jobs/front.html", whose=whose, jobs=found)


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
        Page(PATH, OFFICE | POST_HOLDERS, get=mine),
        Page(f"{PATH}/server", TECHNICAL, get=servers),
        Page(f"{PATH}/{{job}}", OFFICE | POST_HOLDERS, post=act),
    ],
    entries=[Entry(Area.SETTINGS, "jobs.title", f"{PATH}/server", count_failed)],
    today=todos,
    jobs=[JobKind("jobs.forget_ended", forget_ended, every=timedelta(days=1), deletes=True)],
)
