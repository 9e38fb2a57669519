"""What the office keeps about a session, and what is withdrawn when the session is deleted."""

from msgspec import Struct
from sqlalchemy import Connection, Table, func, select

from hub.catalogue import text
from office.casework.petitions.tables import petitions
from office.casework.tasks.tables import tasks
from office.kit.changes import Change
from office.papers.outgoing.operations import State, give_back
from office.papers.outgoing.store import list_papers
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.store import UNNUMBERED, withdraw_session_papers
from office.planning.convening import mail as convening
from office.planning.convening.comments.tables import comments
from office.planning.convening.queries import SUBJECT
from office.planning.convening.tables import issues, replies
from office.public.consultations.operations import withdraw_session
from office.public.delegate_messages import operations as delegate_messages
from office.public.publishing import editions
from office.public.publishing.sessions.public import SESSIONS
from office.public.voter_questions import operations as voter_questions
from office.sessions.documents.rules import State as VersionState
from office.sessions.documents.tables import documents, versions

TABLES: dict[str, Table] = {
    "notice": issues,
    "replies": replies,
    "documents": documents,
    "comments": comments,
    "petitions": petitions,
    "tasks": tasks,
}
END_OF_TIME = 2**62  # so that a page which waits for its hour counts as published


class RelatedRows(Struct, frozen=True):
    """How many rows of each kind refer to a session, and the numbers of its registered papers."""

    counts: dict[str, int]
    papers: list[str]


def related_to(connection: Connection, session: int) -> RelatedRows:
    """Return what the office keeps about a session. Kinds without any row are left out."""
    counts = {
        kind: connection.scalar(select(func.count()).where(table.c.session == session))
        for kind, table in TABLES.items()
    }
    counts["portal"] = len(editions.versions(connection, SESSIONS, str(session), END_OF_TIME))
    of_session = (outgoing.c.session == session) | (outgoing.c.subject == f"{SUBJECT}{session}")
    papers = list_papers(connection, of_session)
    return RelatedRows(
        {kind: count for kind, count in counts.items() if count},
        [paper.notation or paper.title for paper in papers],
    )


def withdraw(tx: Change, session: int) -> None:
    """Take a session off the portal and the delegates' pages, and stop its reminders."""
    editions.withdraw(tx, SESSIONS, str(session))
    withdraw_session(tx, session)
    voter_questions.cancel(tx, session)
    delegate_messages.plan_again(tx, session)
    convening.cancel(tx, session)
    reason = text("vi", "paperwork.why_cancelled")
    standing = select(versions.c.id).where(versions.c.state != VersionState.WITHDRAWN)
    for version in tx.connection.scalars(standing.join(documents).filter_by(session=session)).all():
        tx.update(versions, version, state=VersionState.WITHDRAWN, withdrawn_because=reason)
    waiting = outgoing.c.state.in_((State.ENTERED, *UNNUMBERED))
    for paper in list_papers(tx.connection, outgoing.c.subject == f"{SUBJECT}{session}", waiting):
        give_back(tx, paper.id, reason)
    withdraw_session_papers(tx, session)
