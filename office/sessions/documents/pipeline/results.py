"""Stores what is made from an uploaded file: its PDF, each page, and finally that it is ready."""

from collections.abc import Iterator
from itertools import chain, pairwise

from msgspec import to_builtins
from sqlalchemy import Connection, func, select

from office.kit.database.records import fetch_one
from office.kit.search.index import index
from office.sessions.documents.content import Heading, Remark, Word, page_list
from office.sessions.documents.fulltext.tables import page_terms
from office.sessions.documents.page_tiles import delete_tiles
from office.sessions.documents.pipeline.contents import contents_of
from office.sessions.documents.pipeline.tables import RenditionWork, unfinished
from office.sessions.documents.redaction.outbound import note_clean, note_copy
from office.sessions.documents.redaction.remarks import SIGNED_COPY, audit_findings
from office.sessions.documents.rendering.messages import RenderedPage
from office.sessions.documents.tables import pages, renditions


def note_pdf(
    connection: Connection, rendition: int, pdf: str, count: int, remarks: list[Remark]
) -> None:
    converted = {"pdf": pdf, "password": None, "remarks": to_builtins(remarks)}
    connection.execute(unfinished.update().filter_by(rendition=rendition).values(converted))
    connection.execute(renditions.update().filter_by(id=rendition).values(pages=count))


def add_page(
    connection: Connection,
    rendition: int,
    number: int,
    page: RenderedPage,
    pictures: tuple[str, str],
    with_ocr: bool,
) -> list[str]:
    """Store and index a page.

    Return the pictures that it had before, if it was made without OCR.
    """
    key = {"rendition": rendition, "number": number}
    text = "\n".join(map(_text_of, page.paragraphs))
    row = {name: getattr(page, name) for name in ("width", "height", "scanned", "paragraphs")}
    row |= {"picture": pictures[0], "thumbnail": pictures[1]}
    row["text"] = text if with_ocr or not page.scanned else None
    earlier = connection.execute(select(*pages.c["picture", "thumbnail"]).filter_by(**key)).first()
    written = pages.update().filter_by(**key) if earlier else pages.insert().values(key)
    index(connection, pages, connection.scalar(written.values(row).returning(pages.c.id)))
    marks = {"blurred": page.blurred, "hiding": page.hides_content, "trimming": page.trims_content}
    for column, applies in marks.items():
        if applies:
            known = connection.scalar(select(unfinished.c[column]).filter_by(rendition=rendition))
            update = unfinished.update().filter_by(rendition=rendition)
            connection.execute(update.values({column: [*(known or ()), number]}))
    return [*(earlier or ())]


def delete_pages(connection: Connection, rendition: int) -> set[str]:
    """Delete a rendition's pages with their tiles and search terms; return their pictures."""
    # One statement, because SQLite writes a new part of the full-text index after each.
    connection.execute(page_terms.delete().filter_by(rendition=rendition))
    delete = pages.delete().filter_by(rendition=rendition)
    gone = connection.execute(delete.returning(*pages.c["picture", "thumbnail"])).all()
    return {*chain(*gone), *delete_tiles(connection, rendition)}


def _text_of(words: list[Word]) -> str:
    """Join a paragraph's words; a number such as "12/TTr-UBND" may break at its hyphen."""
    text = words[0].text
    for last, word in pairwise(words):
        is_broken = len(last.text) > 1 and last.text.endswith("-") and word.x < last.x
        text += word.text if is_broken else f" {word.text}"
    return text


def read_outline(connection: Connection, rendition: int, bookmarks: list[Heading]) -> list[Heading]:
    """Return the table of contents. It may read every page, so call it without the write lock."""
    # A single bookmark is a title, not a table of contents.
    return bookmarks if len(bookmarks) > 1 else contents_of(_paragraphs(connection, rendition))


def finish(
    connection: Connection,
    rendition: int,
    outline: list[Heading],
    cleaning_remarks: list[Remark],
    cleaned: str = "",
) -> list[str]:
    """Mark a rendition as ready. Return the PDFs that a `cleaned` one replaces."""
    before = connection.execute(
        select(*renditions.c["source", "pdf", "remarks"]).filter_by(id=rendition)
    ).one()
    work = fetch_one(connection, RenditionWork, select(unfinished).filter_by(rendition=rendition))
    scans = select(func.count(), func.count(pages.c.text)).where(pages.c.scanned)
    scanned, read = connection.execute(scans.where(pages.c.rendition == rendition)).one()
    remarks = [*work.remarks, *cleaning_remarks, *_scan_remarks(read, scanned - read, work.blurred)]
    # Reading the scans leaves the other pages as they are, so these findings still hold.
    remarks += audit_findings(before.remarks)
    ready = {"state": "ready", "pdf": cleaned or work.pdf, "outline": outline, "remarks": remarks}
    connection.execute(renditions.update().filter_by(id=rendition).values(to_builtins(ready)))
    if pdf := cleaned or work.pdf:
        note_clean(connection, pdf)
    if cleaned and work.pdf and work.pdf == before.source:
        note_copy(connection, work.pdf, cleaned, signed=SIGNED_COPY in cleaning_remarks)
    if scanned == read:  # else it is needed when OCR has been installed
        connection.execute(unfinished.delete().filter_by(rendition=rendition))
    return [pdf for pdf in (work.pdf, before.pdf) if pdf and cleaned]


def _scan_remarks(read: int, unread: int, blurred: list[int]) -> Iterator[Remark]:
    if unread:
        yield Remark("pipeline.unread", {"count": unread})
    if blurred:
        yield Remark("pipeline.blurred", {"count": len(blurred), "pages": page_list(blurred)})
    if read:
        yield Remark("pipeline.scan", {"count": read})


def _paragraphs(connection: Connection, rendition: int) -> Iterator[tuple[int, list[list[Word]]]]:
    """Yield each page's number and paragraphs.

    Pages are loaded one at a time, because a thousand would fill the worker's memory.
    """
    numbers = select(pages.c.number).filter_by(rendition=rendition).order_by(pages.c.number)
    for number in connection.scalars(numbers).all():
        query = select(pages.c.paragraphs).filter_by(rendition=rendition, number=number)
        paragraphs = connection.scalar(query) or []  # it may have been erased meanwhile
        yield number, [[Word(*word) for word in words] for words in paragraphs]
