"""Files a body's issued paper among its meeting's documents, where it can be published."""

from msgspec import Struct
from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.kit.changes import change
from office.kit.database.records import fetch_all, fetch_first
from office.kit.formats import parse_id
from office.kit.jobs import Job, JobKind, enqueue
from office.oversight.proceedings.papers import EDITIONS
from office.papers.outgoing.operations import State
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.paperwork.secrecy import IS_WITHHELD
from office.public.publishing.sessions.jobs import page_of
from office.sessions.documents import rules
from office.sessions.documents.access import SHELF, select_versions
from office.sessions.documents.filing import file_issued, issue_when_ready
from office.sessions.documents.pipeline.erasure import HUB
from office.sessions.documents.tables import VersionDetails, documents, renditions, versions
from office.sessions.meetings.operations import host_of
from office.sessions.session.access import get_session


class MeetingPaper(OutgoingPaper, frozen=True):
    body: str
    copy: str | None  # the state of its document, if it has been filed as one


class ShareArgs(Struct, frozen=True):
    paper: int
    version: int


def issued_papers(connection: Connection, session: int) -> list[MeetingPaper]:
    """Return a meeting's issued papers, except those that are withheld."""
    copy = select(versions.c.state).select_from(SHELF).limit(1)
    copy = copy.where(
        documents.c.session == session,
        renditions.c.source == outgoing.c.pdf,
        versions.c.state != rules.State.WITHDRAWN,
    )
    query = EDITIONS.add_columns(copy.label("copy")).where(
        outgoing.c.session == session, outgoing.c.state == State.ISSUED, ~IS_WITHHELD
    )
    return fetch_all(connection, MeetingPaper, query)


def file_paper(request: PageRequest) -> Response:
    context = get_session(request)
    host_of(context.meeting)
    wanted = parse_id(request.form.get("paper", ""))
    with change(request.site.office, request.acting_user, request.now) as tx:
        for paper in issued_papers(tx.connection, context.number):
            if paper.id == wanted and not paper.copy:
                # It belongs to no item, so that it can be published without any.
                _, version = file_issued(tx, paper, session=context.number, body=paper.body)
                enqueue(tx.connection, SHARE_PAPER, ShareArgs(paper.id, version))
    return request.redirect(page_of(context.number))


def _share(job: Job[ShareArgs]) -> None:
    """Release the filed document to its readers once its pages are rendered.

    Do nothing if its paper was annulled meanwhile.
    """
    in_force = select(outgoing.c.id).filter_by(id=job.args.paper, state=State.ISSUED)
    draft = (versions.c.id == job.args.version) & (versions.c.state == rules.State.DRAFT)
    with change(job.office, HUB, job.now) as tx:
        connection = tx.connection
        job.require_lease(connection)
        version = fetch_first(
            connection, VersionDetails, select_versions(draft & in_force.exists())
        )
        issue_when_ready(tx, version, SHARE_PAPER, job.args)


SHARE_PAPER = JobKind("publishing.sharing_paper", _share, args=ShareArgs, quiet=True)
