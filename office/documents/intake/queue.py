"""The files that came in for a session, by where each stands."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING, Any

from msgspec import convert
from sqlalchemy import case, exists, func, select

from office.documents.access import select_versions
from office.documents.content import Remark
from office.documents.intake.tables import Stage, arrivals
from office.documents.rules import State
from office.documents.tables import documents, renditions, versions
from office.kit.files.tables import uploads
from office.kit.jobs.tables import ACTIVE, jobs

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection, Row, Select

    Arrival = Row[Any]
    from collections.abc import Sequence

TROUBLE = (Stage.FAILED, Stage.REFUSED, Stage.ERASED)
PILE = arrivals.outerjoin(renditions)
_ERASED = renditions.c.state == "erased"
_SHELVED = exists().where(versions.c.rendition == arrivals.c.rendition).correlate(arrivals)
STAGE = case(
    (arrivals.c.stage == Stage.CLOSED, Stage.CLOSED),
    (_ERASED & (arrivals.c.stage == Stage.COPY), Stage.CLOSED),
    (_ERASED, Stage.ERASED),
    ((arrivals.c.stage == Stage.READING) & (renditions.c.state == "failed"), Stage.FAILED),
    ((arrivals.c.stage == Stage.FILED) & ~_SHELVED, Stage.CLOSED),
    else_=arrivals.c.stage,
)


def in_stage(session: int, *stages: Stage) -> ColumnElement[bool]:
    """Return the condition on `PILE`."""
    return (arrivals.c.session == session) & STAGE.in_(stages)


def select_arrivals(condition: ColumnElement[bool]) -> Select[Any]:
    """Return the files that meet a condition, oldest first, with what their renditions say."""
    columns = [column for column in arrivals.c if column.name not in ("stage", "name")]
    name = func.coalesce(renditions.c.name, arrivals.c.name).label("name")
    result = renditions.c["pages", "remarks", "source", "pdf"]
    listed = select(*columns, STAGE.label("stage"), name, *result).select_from(PILE)
    return listed.where(condition).order_by(arrivals.c.id)


def count_by_stage(connection: Connection, session: int) -> Counter[str]:
    """Return how many files are in each stage."""
    return Counter(connection.scalars(select(STAGE).select_from(PILE).where(of(session))))


def of(session: int) -> ColumnElement[bool]:
    return arrivals.c.session == session


def retained_renditions(session: int) -> Select[Any]:
    condition = in_stage(session, Stage.REVIEW, Stage.FILED, Stage.ASIDE)
    return select(arrivals.c.rendition).select_from(PILE).where(condition).correlate(None)


def active_versions(session: int) -> Select[Any]:
    """Return a session's versions that are not withdrawn: to compare with, never to show."""
    return select_versions((documents.c.session == session) & (versions.c.state != State.WITHDRAWN))


def why_of(file: Arrival) -> Remark:
    """Return why a file was refused, failed or was erased, or what is doubtful about it."""
    told = file.remarks[0] if file.stage in (Stage.FAILED, Stage.ERASED) else file.why
    return convert(told or {"key": "intake.doubt_aside"}, Remark)


def intake_path(session: object) -> str:
    return f"/office/sessions/{session}/documents/intake"


def arriving_uploads(connection: Connection, session: int) -> Sequence[Row[Any]]:
    """Return the uploads that are whole and wait for the worker."""
    whole = select(uploads).join(jobs, jobs.c.id == uploads.c.job).where(jobs.c.state.in_(ACTIVE))
    here = uploads.c.page == f"{intake_path(session)}/uploads"
    return connection.execute(whole.where(here, uploads.c.name != "").order_by(jobs.c.id)).all()
