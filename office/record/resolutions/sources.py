"""Finds the version of a draft that the delegates had at the vote, and reads its words."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import exists, select

from hub.errors import UserError
from office.documents.access import Reader, in_the_open, select_versions
from office.documents.pipeline.tables import unfinished
from office.documents.rules import Kind, State
from office.documents.tables import documents, pages, versions
from office.documents.word_files import load_docx
from office.kit.changes import history
from office.kit.jobs.tables import ACTIVE, jobs
from office.official.document import Table
from office.official.files import read_draft
from office.record.resolutions.store import detail_columns
from office.record.resolutions.text.details import details_in
from office.record.resolutions.text.extraction import extract_draft, read_pages

if TYPE_CHECKING:
    from collections.abc import Iterable

    from sqlalchemy import ColumnElement, Connection, Engine, Row

    from hub.settings import Settings
    from office.official.document import Block
    from office.record.resolutions.decided import DraftDecision

KEPT = in_the_open(Reader(person="", roles=frozenset()))


def drafts_in(
    session: int, items: Iterable[str], kind: Kind = Kind.DRAFT_RESOLUTION
) -> ColumnElement[bool]:
    """Return the condition on the shelf that a version is a draft in one of these dossiers."""
    own = (documents.c.session == session) & documents.c.item.in_(items)
    return own & (documents.c.kind == kind) & KEPT


def at_the_vote(
    connection: Connection, session: int, decided: DraftDecision, kind: Kind = Kind.DRAFT_RESOLUTION
) -> list[Row[Any]]:
    """Return the version of each draft that was voted on, the likeliest last.

    If the vote recorded none, those count that the delegates had when it opened.
    """
    if decided.versions:
        own = (documents.c.session == session) & (documents.c.kind == kind) & KEPT
        rows = connection.execute(select_versions(own & versions.c.id.in_(decided.versions))).all()
    else:
        early = drafts_in(session, decided.dossiers, kind) & (versions.c.issued_at <= decided.at)
        rows = connection.execute(select_versions(early).order_by(versions.c.number)).all()
        rows = [row for row in rows if not _withdrawn_by(connection, row, decided.at)]
    last = {row.document: row for row in rows}
    return sorted(last.values(), key=lambda row: (row.item == decided.item, row.issued_at))


def _withdrawn_by(connection: Connection, row: Row[Any], moment: int) -> bool:
    past = history(connection, versions, row.id) if row.state == State.WITHDRAWN else []
    return any(
        revision.at <= moment and (revision.after or {}).get("state") == row.state
        for revision in past
    )


def version_of(connection: Connection, id: int | None) -> Row[Any] | None:
    return connection.execute(select_versions((versions.c.id == id) & KEPT)).first()


def is_in_work(connection: Connection, rendition: int) -> bool:
    """Say whether a file's pages are still being made, or its scans read."""
    queued = exists().where(jobs.c.id == unfinished.c.job, jobs.c.state.in_(ACTIVE))
    return bool(
        connection.scalar(select(unfinished.c.job).filter_by(rendition=rendition).where(queued))
    )


def read_if_ready(office: Engine, settings: Settings, id: int | None) -> dict[str, Any] | None:
    """Return None while the version's pages are being made."""
    with office.connect() as connection:
        version = version_of(connection, id)
        if version and is_in_work(connection, version.rendition):
            return None
        version = version_of(connection, id)
    return read(office, settings, version) if version else {"doubts": []}


def read(office: Engine, settings: Settings, version: Row[Any]) -> dict[str, Any]:
    """Return the columns of a text that a version fills. For a job: it may take seconds."""
    blocks, whole, how = blocks_of(office, settings, version)
    if not blocks:
        return {"draft": [], "doubts": []}
    with office.connect() as connection:
        annexed = _has_annexes(connection, version)
    _, draft = extract_draft(blocks)
    tables = any(isinstance(piece.block, Table) or piece.annex for piece in draft)
    doubts = {
        "scan": how == "scan",
        "layout": how and tables,
        "annexes": annexed and not any(piece.annex for piece in draft),
    }
    result = {"draft": draft, "doubts": [why for why in doubts if doubts[why]]}
    return result | detail_columns(details_in(whole))


def blocks_of(
    office: Engine, settings: Settings, version: Row[Any]
) -> tuple[list[Block], list[Block], str]:
    """Return a version's body, all its blocks, and "scan" or "layout" if read from its pages."""
    if version.rendition_state != "ready":
        return [], [], ""
    with office.connect() as connection:
        query = select(*pages.c["paragraphs", "scanned"]).filter_by(rendition=version.rendition)
        stored = connection.execute(query.order_by(pages.c.number)).all()
    body, whole = _from_word(load_docx(office, settings, version.source))
    if body:
        return body, whole, ""
    how = "scan" if any(page.scanned for page in stored) else "layout"
    whole = read_pages([page.paragraphs for page in stored])
    return whole, whole, how


def _from_word(docx: bytes) -> tuple[list[Block], list[Block]]:
    """A file that only LibreOffice can open is read from its pages instead."""
    try:
        return read_draft(docx) if docx else ([], [])
    except UserError:
        return [], []


def _has_annexes(connection: Connection, version: Row[Any]) -> bool:
    own = {"session": version.session, "item": version.item, "kind": Kind.ANNEX}
    return bool(connection.scalar(select(documents.c.id).filter_by(**own).limit(1)))
