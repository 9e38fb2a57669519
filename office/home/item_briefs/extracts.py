"""Chooses the quotations for agenda items' briefs in a background job, and loads them."""

from collections.abc import Collection, Iterable
from typing import Any

import msgspec
from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, Engine, select

from db.engine import chunked, write
from office.home.item_briefs.changes import select_changes
from office.home.item_briefs.decisions import select_decisions
from office.home.item_briefs.paragraphs import Paragraph, read_paragraphs
from office.home.item_briefs.quotations import Extract
from office.home.item_briefs.sections import select_appraisal, select_shortcomings
from office.home.item_briefs.shapes import PartName
from office.home.item_briefs.tables import extracts
from office.kit.changes import Change
from office.kit.fingerprints import fingerprint_of
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.queue import active_args
from office.sessions.documents.access import select_versions
from office.sessions.documents.compare.summary import compare_sources, load_source
from office.sessions.documents.rules import MAIN_TEXTS, Kind, State
from office.sessions.documents.tables import documents, pages, renditions, versions

EDITION = 2  # raise it when the selection changes, and stored extracts are made again
PARTS = {
    Kind.DRAFT_RESOLUTION: PartName.DECISIONS,
    Kind.VERIFICATION: PartName.APPRAISAL,
    Kind.REPORT: PartName.SHORTCOMINGS,
}
_SELECTORS = {
    PartName.DECISIONS: select_decisions,
    PartName.APPRAISAL: select_appraisal,
    PartName.SHORTCOMINGS: select_shortcomings,
}


class BriefVersion(Struct, frozen=True):
    id: int
    document: int
    number: int
    rendition: int
    kind: Kind
    state: State
    title: str
    body: str
    remarks: list[dict[str, Any]]

    @property
    def has_unread_pages(self) -> bool:
        return any(remark["key"] == "pipeline.unread" for remark in self.remarks)


class PrepareArgs(Struct, frozen=True):
    version: int


def load_versions(connection: Connection, condition: ColumnElement[bool]) -> list[BriefVersion]:
    query = select_versions(condition & (renditions.c.state == "ready"))
    rows = connection.execute(query.order_by(versions.c.document, versions.c.number))
    return [msgspec.convert(row, BriefVersion, from_attributes=True) for row in rows]


def load_extract(
    connection: Connection, version: BriefVersion, against: BriefVersion | None = None
) -> Extract | None:
    """Return a version's extract, or its changes from another. None if it is not prepared."""
    current = _key(version, against) | {"stamp": stamp_of(version, against)}
    content = connection.scalar(select(extracts.c.content).filter_by(**current))
    return None if content is None else msgspec.convert(content, Extract)


def stamp_of(version: BriefVersion, against: BriefVersion | None) -> str:
    """Return a string that changes when OCR has read more pages, or the selection changes."""
    return fingerprint_of((EDITION, version.remarks, against and against.remarks))


def request_extracts(office: Engine, wanted: Collection[int]) -> None:
    """Queue the preparation of versions. The write lock is taken only if one is not queued yet."""
    with office.connect() as connection:
        queued = {args.version for args in active_args(connection, PREPARE)}
    if not queued.issuperset(wanted):
        with write(office) as connection:
            _enqueue(connection, wanted)


def prepare_issued(tx: Change) -> None:
    """Queue the versions that a change has issued."""
    for ids in chunked(list(tx.touched.get(versions.name, {}))):
        issued = versions.c.id.in_(ids) & (versions.c.issued_at == tx.now)
        found = load_versions(tx.connection, issued & documents.c.kind.in_(PARTS))
        _enqueue(tx.connection, (version.id for version in found))


def _enqueue(connection: Connection, wanted: Iterable[int]) -> None:
    queued = {args.version for args in active_args(connection, PREPARE)}
    for version in sorted(set(wanted) - queued):
        enqueue(connection, PREPARE, PrepareArgs(version))


def _key(version: BriefVersion, against: BriefVersion | None) -> dict[str, object]:
    part = PartName.CHANGES if against else PARTS[version.kind]
    return {
        "rendition": version.rendition,
        "part": part,
        "against": against.rendition if against else 0,
    }


def _prepare(job: Job[PrepareArgs]) -> None:
    document = select(versions.c.document).filter_by(id=job.args.version).correlate(None)
    condition = documents.c.id.in_(document) & documents.c.kind.in_(PARTS)
    with job.office.connect() as connection:
        found = load_versions(connection, condition & (versions.c.id <= job.args.version))
    if not found or found[-1].id != job.args.version:
        return
    *earlier, version = found
    paragraphs = _load_paragraphs(job.office, version)
    _store(job.office, version, None, _SELECTORS[PARTS[version.kind]](paragraphs))
    for old in earlier if version.kind in MAIN_TEXTS else ():
        was, now = (
            load_source(job.office, job.settings, side.rendition) for side in (old, version)
        )
        is_readable = any(was.pages) and any(now.pages)
        differences = compare_sources(was, now)[0] if is_readable else []
        changes = select_changes(differences, _load_paragraphs(job.office, old), paragraphs)
        _store(job.office, version, old, changes)


def _load_paragraphs(office: Engine, version: BriefVersion) -> list[Paragraph]:
    query = select(*pages.c["number", "scanned", "paragraphs"]).filter_by(
        rendition=version.rendition
    )
    with office.connect() as connection:
        rows = connection.execute(query.order_by(pages.c.number)).all()
    scanned = {row.number for row in rows if row.scanned}
    return read_paragraphs([row.paragraphs for row in rows], scanned)


def _store(
    office: Engine, version: BriefVersion, against: BriefVersion | None, extract: Extract
) -> None:
    """Save an extract, unless one of its versions has been erased meanwhile."""
    key = _key(version, against)
    sources = renditions.c.id.in_((key["rendition"], key["against"]))
    with write(office) as connection:
        if "erased" in connection.scalars(select(renditions.c.state).where(sources)).all():
            return  # it became a state secret while it was being read
        connection.execute(extracts.delete().filter_by(**key))
        content = {"stamp": stamp_of(version, against), "content": msgspec.to_builtins(extract)}
        connection.execute(extracts.insert(), key | content)


PREPARE = JobKind("item_briefs.preparing", _prepare, args=PrepareArgs, heavy=True)
