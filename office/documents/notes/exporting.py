"""A person's notes as a Word file for themselves: of one document, or of all sessions."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING, Any

from msgspec import Struct, json
from sqlalchemy import select

from hub.catalogue import text
from office.documents.access import SHELF, readable, reader_of
from office.documents.notes.notebook import Notebook
from office.documents.notes.tables import notes
from office.documents.notes.word_file import Chapter, notes_as_docx
from office.documents.rules import State
from office.documents.shelf.answers import for_scripts
from office.documents.tables import documents, pages, versions
from office.kit.download import download, make_file
from office.kit.files.content import read_kept
from office.kit.written import id_in

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask

MOST_PICTURES = 60  # further ink is drawn on white


class _Mark(Struct):
    kind: str
    page: int


class _Glimpse(Struct):
    """As little of a saved note as the hub needs; a child process reads the strokes."""

    note: _Mark


@for_scripts
def export(ask: Ask) -> Response:
    notebook = Notebook(ask.site.doors.key, reader_of(ask))
    facts = documents.c.title, *versions.c["number", "state"]
    rows = notebook.shown(notes.c.version, notes.c.sealed, *facts)
    if "document" in ask.query:
        rows = rows.where(documents.c.id == id_in(ask.query["document"]))
    order = documents.c.session.desc().nulls_first(), documents.c.id, versions.c.number
    chapters: list[Chapter] = []
    with ask.site.office.connect() as connection:
        found = connection.execute(rows.order_by(*order)).all()
        for _, own in groupby(found, lambda row: row.version):
            room = MOST_PICTURES - sum(len(chapter.pictures) for chapter in chapters)
            chapters.append(_chapter(ask, connection, notebook, [*own], room))
    language = ask.here.language
    made = make_file(notes_as_docx, _words(language), chapters)
    return download(ask, made, f"{text(language, 'notes.title')}.docx")


def _words(language: str) -> dict[str, str]:
    return {
        "title": text(language, "notes.title"),
        "none": text(language, "notes.none"),
        "page": text(language, "notes.page"),
        "ink": text(language, "notes.ink"),
    }


def _chapter(
    ask: Ask, connection: Connection, notebook: Notebook, rows: list[Row[Any]], room: int
) -> Chapter:
    saved = [plain for row in rows if (plain := notebook.unseal(row.sealed))]
    marks = (json.decode(plain, type=_Glimpse).note for plain in saved)
    inked = sorted({mark.page for mark in marks if mark.kind == "ink"})[:room]
    # The pages of a withdrawn version stay withdrawn; the person's own words and quotes do not.
    allowed = readable(notebook.reader) & (versions.c.id == rows[0].version)
    listed = select(pages.c.number, pages.c.picture).select_from(SHELF.join(pages))
    found = connection.execute(listed.where(allowed, pages.c.number.in_(inked))).all()
    pictures = {number: read_kept(ask.site.doors.settings, digest) for number, digest in found}
    return Chapter(_heading(ask.here.language, rows[0]), saved, pictures)


def _heading(language: str, row: Row[Any]) -> str:
    if row.version is None:
        return text(language, "notes.speeches")
    key = "notes.of_withdrawn" if row.state == State.WITHDRAWN else "notes.of_version"
    return text(language, key, title=row.title, number=row.number)
