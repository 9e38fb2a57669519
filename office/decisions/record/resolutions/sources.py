"""Finds the version of a draft that the delegates had at the vote, and reads its words."""

from collections.abc import Iterable

from sqlalchemy import ColumnElement, Connection, Engine, exists, select

from hub.errors import UserError
from hub.settings import Settings
from office.decisions.record.resolutions.decided import DraftDecision
from office.decisions.record.resolutions.store import DraftColumns, detail_columns
from office.decisions.record.resolutions.text.details import details_in
from office.decisions.record.resolutions.text.extraction import extract_draft, read_pages
from office.kit.changes import history
from office.kit.database.records import fetch_all, fetch_first
from office.kit.jobs.tables import ACTIVE, jobs
from office.sessions.documents.access import NOT_SECRET, select_versions
from office.sessions.documents.pipeline.tables import unfinished
from office.sessions.documents.rules import Kind, State
from office.sessions.documents.tables import VersionDetails, documents, pages, versions
from office.sessions.documents.word_files import load_docx
from office.text.official.document import Block, Table
from office.text.official.files import read_draft


def drafts_in(
    session: int, items: Iterable[str], kind: Kind = Kind.DRAFT_RESOLUTION
) -> ColumnElement[bool]:
    """Return the condition that a version is a draft, or another kind, in these dossiers."""
    of_session = (documents.c.session == session) & documents.c.item.in_(items)
    return of_session & (documents.c.kind == kind) & NOT_SECRET


def at_the_vote(
    connection: Connection, session: int, decided: DraftDecision, kind: Kind = Kind.DRAFT_RESOLUTION
) -> list[VersionDetails]:
    """Return the version of each draft that was voted on, the likeliest last.

    If the vote recorded no versions, use those that the delegates had when it opened.
    """
    if decided.versions:
        of_kind = (documents.c.session == session) & (documents.c.kind == kind) & NOT_SECRET
        query = select_versions(of_kind & versions.c.id.in_(decided.versions))
        voted = fetch_all(connection, VersionDetails, query)
    else:
        early = drafts_in(session, decided.dossiers, kind) & (versions.c.issued_at <= decided.at)
        query = select_versions(early).order_by(versions.c.number)
        voted = [
            version
            for version in fetch_all(connection, VersionDetails, query)
            if not _withdrawn_by(connection, version, decided.at)
        ]
    last = {version.document: version for version in voted}.values()
    return sorted(last, key=lambda version: (version.item == decided.item, version.issued_at))


def _withdrawn_by(connection: Connection, version: VersionDetails, moment: int) -> bool:
    past = history(connection, versions, version.id) if version.state == State.WITHDRAWN else []
    return any(
        revision.at <= moment and (revision.after or {}).get("state") == version.state
        for revision in past
    )


def version_of(connection: Connection, id: int | None) -> VersionDetails | None:
    """Return the version with this id, unless it is a secret."""
    return fetch_first(
        connection, VersionDetails, select_versions((versions.c.id == id) & NOT_SECRET)
    )


def is_in_work(connection: Connection, rendition: int) -> bool:
    queued = exists().where(jobs.c.id == unfinished.c.job, jobs.c.state.in_(ACTIVE))
    return bool(
        connection.scalar(select(unfinished.c.job).filter_by(rendition=rendition).where(queued))
    )


def read_if_ready(office: Engine, settings: Settings, id: int | None) -> DraftColumns | None:
    """Return the text columns for a version, or None while its pages are being made."""
    with office.connect() as connection:
        version = version_of(connection, id)
        if version and is_in_work(connection, version.rendition):
            return None
        version = version_of(connection, id)
    return read(office, settings, version) if version else {"doubts": []}


def read(office: Engine, settings: Settings, version: VersionDetails) -> DraftColumns:
    """Return the text columns that a version fills. It may take seconds, so only jobs call it."""
    blocks, whole, how = blocks_of(office, settings, version)
    if not blocks:
        return {"draft": [], "doubts": []}
    with office.connect() as connection:
        annexed = _has_annexes(connection, version)
    _, draft = extract_draft(blocks)
    tables = any(isinstance(fragment.block, Table) or fragment.annex for fragment in draft)
    doubts = {
        "scan": how == "scan",
        "layout": how and tables,
        "annexes": annexed and not any(fragment.annex for fragment in draft),
    }
    reasons = [why for why in doubts if doubts[why]]
    return {"draft": draft, "doubts": reasons, **detail_columns(details_in(whole))}


def blocks_of(
    office: Engine, settings: Settings, version: VersionDetails
) -> tuple[list[Block], list[Block], str]:
    """Return a version's body, all its blocks, and how they were read.

    The last is empty for a Word file, and "scan" or "layout" for text taken from the pages. All
    three are empty if the file has not been converted.
    """
    if version.rendition_state != "ready":
        return [], [], ""
    with office.connect() as connection:
        query = select(*pages.c["paragraphs", "scanned"]).filter_by(rendition=version.rendition)
        stored = connection.execute(query.order_by(pages.c.number)).all()
    body, whole = _from_word(load_docx(office, settings, version.source) if version.source else b"")
    if body:
        return body, whole, ""
    how = "scan" if any(page.scanned for page in stored) else "layout"
    whole = read_pages([page.paragraphs for page in stored])
    return whole, whole, how


def _from_word(docx: bytes) -> tuple[list[Block], list[Block]]:
    """Return a DOCX's body and all its blocks; nothing if it is missing or cannot be read.

    A file that only LibreOffice can open is read from its pages instead.
    """
    try:
        return read_draft(docx) if docx else ([], [])
    except UserError:
        return [], []


def _has_annexes(connection: Connection, version: VersionDetails) -> bool:
    identity = {"session": version.session, "item": version.item, "kind": Kind.ANNEX}
    return bool(connection.scalar(select(documents.c.id).filter_by(**identity).limit(1)))
