"""Loads the files that were handed in for a session, by their stage."""

from collections import Counter
from typing import Any

from msgspec import convert
from sqlalchemy import ColumnElement, Connection, Select, case, exists, func, select

from office.kit.database.records import Record, fetch_all, fetch_first
from office.kit.files.tables import uploads
from office.kit.jobs.tables import ACTIVE, jobs
from office.sessions.documents.access import select_versions
from office.sessions.documents.content import Remark
from office.sessions.documents.intake.tables import IntakeFile, Stage, intake_files
from office.sessions.documents.rules import State
from office.sessions.documents.tables import documents, renditions, versions

TROUBLE = (Stage.FAILED, Stage.REFUSED, Stage.ERASED)
WITH_RENDITION = intake_files.outerjoin(renditions)
_ERASED = renditions.c.state == "erased"
_SHELVED = exists().where(versions.c.rendition == intake_files.c.rendition).correlate(intake_files)
STAGE = case(
    (intake_files.c.stage == Stage.CLOSED, Stage.CLOSED),
    (_ERASED & (intake_files.c.stage == Stage.COPY), Stage.CLOSED),
    (_ERASED, Stage.ERASED),
    ((intake_files.c.stage == Stage.READING) & (renditions.c.state == "failed"), Stage.FAILED),
    ((intake_files.c.stage == Stage.FILED) & ~_SHELVED, Stage.CLOSED),
    else_=intake_files.c.stage,
)


class IntakeDetails(IntakeFile, frozen=True):
    """A file with its current stage and its rendition's facts. A refused one has no rendition."""

    pages: int | None
    remarks: list[dict[str, Any]] | None
    source: str | None
    pdf: str | None

    @property
    def rendition_id(self) -> int:
        assert self.rendition is not None  # only a refused file has none
        return self.rendition


class PendingUpload(Record, frozen=True):
    """An upload that is incomplete, or waits for the worker."""

    id: str
    name: str
    size: int
    received: int
    updated_at: int


def in_stage(session: int, *stages: Stage) -> ColumnElement[bool]:
    return (intake_files.c.session == session) & STAGE.in_(stages)


def select_files(condition: ColumnElement[bool]) -> Select[Any]:
    columns = [column for column in intake_files.c if column.name not in ("stage", "name")]
    name = func.coalesce(renditions.c.name, intake_files.c.name).label("name")
    result = renditions.c["pages", "remarks", "source", "pdf"]
    listed = select(*columns, STAGE.label("stage"), name, *result).select_from(WITH_RENDITION)
    return listed.where(condition).order_by(intake_files.c.id)


def list_files(connection: Connection, condition: ColumnElement[bool]) -> list[IntakeDetails]:
    return fetch_all(connection, IntakeDetails, select_files(condition))


def find_file(connection: Connection, condition: ColumnElement[bool]) -> IntakeDetails | None:
    return fetch_first(connection, IntakeDetails, select_files(condition).limit(1))


def count_by_stage(connection: Connection, session: int) -> Counter[str]:
    return Counter(
        connection.scalars(select(STAGE).select_from(WITH_RENDITION).where(of_session(session)))
    )


def of_session(session: int) -> ColumnElement[bool]:
    return intake_files.c.session == session


def retained_renditions(session: int) -> Select[Any]:
    condition = in_stage(session, Stage.REVIEW, Stage.FILED, Stage.ASIDE)
    return (
        select(intake_files.c.rendition)
        .select_from(WITH_RENDITION)
        .where(condition)
        .correlate(None)
    )


def active_versions(session: int) -> Select[Any]:
    """Select a session's versions that are not withdrawn.

    It checks no rights, so use it only to compare, never to show.
    """
    return select_versions((documents.c.session == session) & (versions.c.state != State.WITHDRAWN))


def why_of(file: IntakeDetails) -> Remark:
    reason = file.why
    if file.stage in (Stage.FAILED, Stage.ERASED):
        assert file.remarks  # failing and erasing both store their reason
        reason = file.remarks[0]
    return convert(reason or {"key": "intake.doubt_aside"}, Remark)


def intake_path(session: object) -> str:
    return f"/office/sessions/{session}/documents/intake"


def arriving_uploads(connection: Connection, session: int) -> list[PendingUpload]:
    whole = select(uploads).join(jobs, jobs.c.id == uploads.c.job).where(jobs.c.state.in_(ACTIVE))
    here = uploads.c.page == f"{intake_path(session)}/uploads"
    return fetch_all(
        connection, PendingUpload, whole.where(here, uploads.c.name != "").order_by(jobs.c.id)
    )
