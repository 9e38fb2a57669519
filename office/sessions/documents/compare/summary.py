"""Counts and locates what an issued version changed, for the tablets' "3 chỗ mới"."""

from collections.abc import Sequence
from typing import NamedTuple

import msgspec
from msgspec import Struct
from sqlalchemy import Connection, Engine, select

from db.engine import write
from hub.settings import Settings
from office.kit.database.records import fetch_first, fetch_one
from office.kit.jobs import Job, JobKind, Retry, enqueue
from office.sessions.documents.compare.cells import with_cells
from office.sessions.documents.compare.locations import ChangeLocation, locate_changes
from office.sessions.documents.compare.placing import place_both
from office.sessions.documents.compare.reflow import Pages, reflow
from office.sessions.documents.compare.rules import ClauseDiff, compare
from office.sessions.documents.compare.tables import version_changes
from office.sessions.documents.compare.words import VersionText
from office.sessions.documents.tables import DocumentVersion, pages, renditions, versions
from office.sessions.documents.word_files import load_docx


class CountArgs(Struct, frozen=True):
    version: int


class Source(NamedTuple):
    """A version's printed pages, and its original if that is a Word file."""

    pages: Pages
    docx: bytes = b""


def changes_of(connection: Connection, wanted: Sequence[int]) -> dict[int, dict[str, int]]:
    """Return the stored summary of each version's changes, by its id.

    It has their `count`, their first `page`, and the number of the version compared `against`.
    """
    names = ("against", "count", "page")
    counted = select(*version_changes.c["id", *names]).where(version_changes.c.id.in_(wanted))
    rows = connection.execute(counted).mappings()
    return {row["id"]: {name: row[name] for name in names} for row in rows}


def stored_places(office: Engine, version: int) -> object:
    """Return the locations of a version's changes as JSON. If only an old count without locations
    is stored, queue the comparison again and raise Retry.
    """
    with office.connect() as connection:
        row = connection.execute(select(version_changes).filter_by(id=version)).mappings().first()
    if row is None or not row["count"]:
        return []
    if row["places"] is None:
        unasked = version_changes.update().where(version_changes.c.places.is_(None))
        with write(office) as connection:
            if connection.execute(unasked.filter_by(id=version).values(places=[])).rowcount:
                enqueue(connection, COUNT_CHANGES, CountArgs(version))
    if not row["places"]:
        raise Retry("documents.not_ready")
    return row["places"]


def load_source(office: Engine, settings: Settings, rendition: int) -> Source:
    query = select(pages.c.paragraphs).filter_by(rendition=rendition).order_by(pages.c.number)
    with office.connect() as connection:
        printed = list(connection.scalars(query))
        digest = connection.scalar(select(renditions.c.source).filter_by(id=rendition))
    return Source(printed, load_docx(office, settings, digest or ""))


def compare_sources(old: Source, new: Source) -> tuple[list[ClauseDiff], bool]:
    was, now, from_pages = _read(old, new)
    diffs = compare(was.clauses, now.clauses)
    return with_cells(diffs, was.words, old.pages, now.words, new.pages), from_pages


def diffs_of(old: Pages, new: Pages) -> list[ClauseDiff]:
    return compare_sources(Source(old), Source(new))[0]


def encoded_diffs(old: Pages, new: Pages) -> bytes:
    """Return the result of `diffs_of` as JSON, for a child process to hand over."""
    return msgspec.json.encode(diffs_of(old, new))


def changes_between(old: Source, new: Source) -> list[ChangeLocation]:
    was, now, _ = _read(old, new)
    diffs = compare(was.clauses, now.clauses)
    return list(locate_changes(diffs, was.words, now.words)) if now.words else []


def _read(old: Source, new: Source) -> tuple[VersionText, VersionText, bool]:
    """Return both texts, and whether they come from printed pages.

    Word files are used only if both have one, because a Word file and its PDF differ in each
    equation and footnote.
    """
    if old.docx and new.docx:
        from office.sessions.documents.compare.docx_text import (
            read_docx_text,  # a hub need not load it
        )

        if (was := read_docx_text(old.docx)) and (now := read_docx_text(new.docx)):
            return *place_both(was, old.pages, now, new.pages), False
    return *reflow(old.pages, new.pages), True


def _count(job: Job[CountArgs]) -> None:
    with job.office.connect() as connection:
        new = fetch_one(
            connection, DocumentVersion, select(versions).filter_by(id=job.args.version)
        )
        if (old := _issued_before(connection, new)) is None:
            return
    sides = [load_source(job.office, job.settings, side.rendition) for side in (old, new)]
    if not all(any(side.pages) for side in sides):  # a scan that nobody could read: no claim
        return
    places = changes_between(*sides)
    counted = {"count": len(places), "page": places[0].boxes[0][0] if places else 1}
    row = {"id": new.id, "against": old.number, "places": msgspec.to_builtins(places), **counted}
    with write(job.office) as connection:
        connection.execute(version_changes.delete().filter_by(id=new.id))
        connection.execute(version_changes.insert(), row)


def _issued_before(connection: Connection, new: DocumentVersion) -> DocumentVersion | None:
    """Return the document's latest earlier version that was ever issued, or None."""
    earlier = (
        select(versions).filter_by(document=new.document).where(versions.c.number < new.number)
    )
    issued = earlier.where(versions.c.issued_at.is_not(None))
    return fetch_first(
        connection, DocumentVersion, issued.order_by(versions.c.number.desc()).limit(1)
    )


COUNT_CHANGES = JobKind("compare.counting", _count, args=CountArgs, heavy=True)
