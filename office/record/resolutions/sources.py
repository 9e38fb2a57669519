"""Finds the version of a draft that the delegates had at the vote, and reads its words."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import exists, select

from hub.meeting.base import Refused
from office.documents.access import Reader, in_the_open, shelved
from office.documents.pipeline.tables import unfinished
from office.documents.rules import Kind, State
from office.documents.tables import documents, pages, versions
from office.kit.changes import history
from office.kit.files.content import key_of
from office.kit.files.store import open_store, store_errors
from office.kit.files.tables import files
from office.kit.jobs.tables import ACTIVE, jobs
from office.official.document import Table
from office.official.files import read_blocks
from office.record.resolutions.text.extracting import extracted, read_pages

if TYPE_CHECKING:
    from collections.abc import Iterable

    from sqlalchemy import ColumnElement, Connection, Engine, Row

    from hub.settings import Settings
    from office.official.document import Block
    from office.record.resolutions.decided import Decided

KEPT = in_the_open(Reader(person="", roles=frozenset()))


def drafts_in(
    session: int, items: Iterable[str], kind: Kind = Kind.DRAFT_RESOLUTION
) -> ColumnElement[bool]:
    """Return the condition on the shelf that a version is a draft in one of these dossiers."""
    own = (documents.c.session == session) & documents.c.item.in_(items)
    return own & (documents.c.kind == kind) & KEPT


def at_the_vote(
    connection: Connection, session: int, decided: Decided, kind: Kind = Kind.DRAFT_RESOLUTION
) -> list[Row[Any]]:
    """Return the version of each draft that was with the delegates, the likeliest last."""
    early = drafts_in(session, decided.dossiers, kind) & (versions.c.issued_at <= decided.at)
    rows = connection.execute(shelved(early).order_by(versions.c.number)).all()
    last = {row.document: row for row in rows if not _withdrawn_by(connection, row, decided.at)}
    return sorted(last.values(), key=lambda row: (row.item == decided.item, row.issued_at))


def _withdrawn_by(connection: Connection, row: Row[Any], moment: int) -> bool:
    past = history(connection, versions, row.id) if row.state == State.WITHDRAWN else []
    return any(one.at <= moment and (one.after or {}).get("state") == row.state for one in past)


def version_of(connection: Connection, id: int | None) -> Row[Any] | None:
    return connection.execute(shelved((versions.c.id == id) & KEPT)).first()


def is_in_work(connection: Connection, rendition: int) -> bool:
    """Say whether a file's pages are still being made, or its scans read."""
    queued = exists().where(jobs.c.id == unfinished.c.job, jobs.c.state.in_(ACTIVE))
    return bool(
        connection.scalar(select(unfinished.c.job).filter_by(rendition=rendition).where(queued))
    )


def read(office: Engine, settings: Settings, version: Row[Any]) -> dict[str, Any]:
    """Return the columns of a text that a version fills. For a job: it may take seconds."""
    blocks, how = blocks_of(office, settings, version)
    if not blocks:
        return {"draft": [], "doubts": []}
    with office.connect() as connection:
        annexed = _has_annexes(connection, version)
    title, draft = extracted(blocks)
    tables = any(isinstance(one.block, Table) or one.annex for one in draft)
    doubts = {
        "scan": how == "scan",
        "layout": how and tables,
        "annexes": annexed and not any(one.annex for one in draft),
    }
    found = {"draft": draft, "doubts": [why for why in doubts if doubts[why]]}
    return found | ({"title": title} if title else {})


def blocks_of(office: Engine, settings: Settings, version: Row[Any]) -> tuple[list[Block], str]:
    """Return a version's blocks, and "scan" or "layout" if they are read from its pages."""
    if version.rendition_state != "ready":
        return [], ""
    with office.connect() as connection:
        type = connection.scalar(select(files.c.type).filter_by(digest=version.source))
        own = select(*pages.c["paragraphs", "scanned"]).filter_by(rendition=version.rendition)
        stored = connection.execute(own.order_by(pages.c.number)).all()
    if type == "docx" and (blocks := _from_word(settings, version.source)):
        return blocks, ""
    how = "scan" if any(page.scanned for page in stored) else "layout"
    return read_pages([page.paragraphs for page in stored]), how


def _from_word(settings: Settings, digest: str) -> list[Block]:
    """A file that only LibreOffice can open is read from its pages instead."""
    with store_errors():
        content = b"".join(open_store(settings).read(key_of(digest)))
    try:
        return read_blocks(content)
    except Refused:
        return []


def _has_annexes(connection: Connection, version: Row[Any]) -> bool:
    own = {"session": version.session, "item": version.item, "kind": Kind.ANNEX}
    return bool(connection.scalar(select(documents.c.id).filter_by(**own).limit(1)))
