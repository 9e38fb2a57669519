"""Reminds whoever submitted the minutes to archive the session once they are issued."""

from collections.abc import Iterator
from datetime import timedelta

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.decisions.record.archive.jobs import PACK, pack_args, page_of
from office.kit.database.records import fetch_all
from office.kit.jobs.tables import ACTIVE, State, StoredJob, jobs
from office.kit.today import Todo
from office.papers.outgoing import operations
from office.papers.outgoing.series import MINUTES
from office.papers.outgoing.tables import OutgoingPaper, outgoing

REMINDED = timedelta(days=14)  # less than ended jobs are kept, which tell that it was made
OF_A_SESSION = outgoing.c.session.is_not(None)


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield a to-do for each session whose minutes were issued lately and are not archived."""
    of_user = {"series": MINUTES, "state": operations.State.ISSUED, "owner": request.session.person}
    since = localtime(request.now).date() - REMINDED
    recent = select(outgoing).filter_by(**of_user).where(outgoing.c.day >= since, OF_A_SESSION)
    kinds, states = [job_kind.name for job_kind in PACK.values()], [*ACTIVE, State.DONE]
    query = select(jobs).where(jobs.c.kind.in_(kinds), jobs.c.state.in_(states))
    papers = fetch_all(request.db, OutgoingPaper, recent.order_by(outgoing.c.id))
    latest = {paper.session: paper for paper in papers if paper.session is not None}
    pack_jobs = fetch_all(request.db, StoredJob, query) if latest else []
    for session, paper in latest.items():
        session_jobs = (job for job in pack_jobs if pack_args(job).session == session)
        if not any(
            job.state in ACTIVE or (job.updated_at or 0) > paper.submitted_at
            for job in session_jobs
        ):
            title = text(request.user.language, "archive.todo", notation=paper.notation)
            action = text(request.user.language, "archive.make")
            yield Todo(title=title, path=page_of(session), act=action)
