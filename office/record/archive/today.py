"""Reminds whoever submitted the minutes to archive the session once they are issued."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import localtime
from office.kit.jobs.tables import ACTIVE, State, jobs
from office.kit.today import Todo
from office.outgoing import operations
from office.outgoing.series import MINUTES
from office.outgoing.tables import outgoing
from office.record.archive.jobs import PACK, pack_args, page_of

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.web.requests import PageRequest

REMINDED = timedelta(days=14)  # less than ended jobs are kept, which tell that it was made
OF_A_SESSION = outgoing.c.session.is_not(None)


def today(request: PageRequest) -> Iterator[Todo]:
    own = {"series": MINUTES, "state": operations.State.ISSUED, "owner": request.session.person}
    since = localtime(request.now).date() - REMINDED
    recent = select(outgoing).filter_by(**own).where(outgoing.c.day >= since, OF_A_SESSION)
    kinds, states = [job_kind.name for job_kind in PACK.values()], [*ACTIVE, State.DONE]
    query = select(jobs).where(jobs.c.kind.in_(kinds), jobs.c.state.in_(states))
    with request.site.office.connect() as connection:
        latest = {row.session: row for row in connection.execute(recent.order_by(outgoing.c.id))}
        rows = connection.execute(query).all() if latest else ()
    for session, paper in latest.items():
        own_jobs = (row for row in rows if pack_args(row).session == session)
        if not any(job.state in ACTIVE or job.updated_at > paper.submitted_at for job in own_jobs):
            title = text(request.user.language, "archive.todo", notation=paper.notation)
            action = text(request.user.language, "archive.make")
            yield Todo(title=title, path=page_of(session), act=action)
