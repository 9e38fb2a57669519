"""The prepared tasks of the start page: who does each, and on which page."""

from collections.abc import Callable
from typing import Any, NamedTuple
from urllib.parse import urlencode

from sqlalchemy import Connection, Row, select

from nghitruong.demo.office.document_samples import samples
from nghitruong.demo.office.units import DEPARTMENT
from office.casework.petitions.answering.notifications import PATH as ANSWERS
from office.casework.petitions.rules import WITH_BODY
from office.casework.petitions.tables import petitions
from office.kit.jobs.tables import ACTIVE, jobs
from office.papers.outgoing.operations import State as PaperState
from office.papers.outgoing.tables import outgoing
from office.papers.signing.papers import PATH as SIGNING
from office.sessions.documents.access import select_versions
from office.sessions.documents.rules import State as VersionState
from office.sessions.documents.tables import documents, versions


class Task(NamedTuple):
    role: str
    find: Callable[[Connection], str | None]  # the page of the next thing to do, if there is one
    overview: str  # where to go when nothing is left
    made_by: str = ""  # the kind of job that prepares it after the first start


def first_draft(connection: Connection) -> Row[Any] | None:
    """Return the newest issued version of the first draft resolution."""
    drafts = (versions.c.state == VersionState.ISSUED) & (documents.c.kind == "draft_resolution")
    newest = select_versions(drafts & documents.c.to_all).order_by(
        documents.c.id, versions.c.id.desc()
    )
    return connection.execute(newest).first()


def _brief(connection: Connection) -> str | None:
    """Wait for the first draft's last version, while the samples are still being made."""
    row = first_draft(connection)
    if row is None:
        return None
    is_revised = any(sample.revises == row.name for sample in samples())
    if is_revised and "intake.demo" in preparation(connection)[0]:
        return None
    return f"/tablet?{urlencode({'item': row.item})}"


def _petition(connection: Connection) -> str | None:
    owed = petitions.c.body == DEPARTMENT, petitions.c.state.in_(WITH_BODY)
    result = connection.scalar(select(petitions.c.id).where(*owed).order_by(petitions.c.id))
    return f"{ANSWERS}/{result}" if result else None


def _resolution(connection: Connection) -> str | None:
    """Wait for the last one submitted: the demonstration issues or returns the others itself."""
    if "resolutions.demo" in preparation(connection)[0]:
        return None
    unsigned = outgoing.c.subject.startswith("resolution:"), outgoing.c.state == PaperState.SIGNING
    result = connection.scalar(
        select(outgoing.c.id).where(*unsigned).order_by(outgoing.c.id.desc())
    )
    return f"{SIGNING}/{result}" if result else None


TASKS = {
    "read": Task("delegate", _brief, "/tablet", "intake.demo"),
    "answer": Task("official", _petition, ANSWERS),
    "sign": Task("chair", _resolution, SIGNING, "resolutions.demo"),
    "video": Task("display", lambda _: "/display", "/display"),
}


def preparation(connection: Connection) -> tuple[set[str], int]:
    """Return the kinds of job that still make sample data, and the percentage that is finished."""
    rows = connection.execute(select(jobs.c.kind, jobs.c.state).where(jobs.c.kind.like("%.demo%")))
    states = rows.all()
    kinds, active = (
        {state.kind for state in states},
        {state.kind for state in states if state.state in ACTIVE},
    )
    return active, 100 - 100 * len(active) // max(len(kinds), 1)
