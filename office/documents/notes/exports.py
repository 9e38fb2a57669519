"""A person's notes as a Word file for themselves: of one document, or of all sessions."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING, Any

from msgspec import Struct, json
from sqlalchemy import select

from hub.catalogue import text
from office.documents.access import SHELF, readable_in_meeting, reader_of
from office.documents.notes.notebook import Notebook
from office.documents.notes.tables import notes
from office.documents.notes.word_file import Chapter, notes_as_docx
from office.documents.rules import State
from office.documents.tables import documents, pages, versions
from office.kit.download import download, make_file
from office.kit.files.content import read_stored_file
from office.kit.formats import parse_id
from office.kit.responses import json_errors

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest

MOST_PICTURES = 60  # further ink is drawn on white


class _Mark(Struct):
    kind: str
    page: int


class _Glimpse(Struct):
    """As little of a saved note as the hub needs; a child process reads the strokes."""

    note: _Mark


@json_errors
def export(request: PageRequest) -> Response:
    notebook = Notebook(request.site.auth.key, reader_of(request))
    facts = documents.c.title, *versions.c["number", "state"]
    rows = notebook.shown(notes.c.version, notes.c.sealed, *facts)
    if "document" in request.query:
        rows = rows.where(documents.c.id == parse_id(request.query["document"]))
    order = documents.c.session.desc().nulls_first(), documents.c.id, versions.c.number
    chapters: list[Chapter] = []
    with request.site.office.connect() as connection:
        result = connection.execute(rows.order_by(*order)).all()
        for _, own in groupby(result, lambda row: row.version):
            room = MOST_PICTURES - sum(len(chapter.pictures) for chapter in chapters)
            chapters.append(_chapter(request, connection, notebook, [*own], room))
    language = request.user.language
    created = make_file(notes_as_docx, _words(language), chapters)
    return download(request, created, f"{text(language, 'notes.title')}.docx")


def _words(language: str) -> dict[str, str]:
    return {
        "title": text(language, "notes.title"),
        "none": text(language, "notes.none"),
        "page": text(language, "notes.page"),
        "ink": text(language, "notes.ink"),
    }


def _chapter(
    request: PageRequest,
    connection: Connection,
    notebook: Notebook,
    rows: list[Row[Any]],
    room: int,
) -> Chapter:
    saved = [plain for row in rows if (plain := notebook.unseal(row.sealed))]
    marks = (json.decode(plain, type=_Glimpse).note for plain in saved)
    inked = sorted({mark.page for mark in marks if mark.kind == "ink"})[:room]
    # The pages of a withdrawn version stay withdrawn; the person's own words and quotes do not.
    allowed = readable_in_meeting(notebook.reader) & (versions.c.id == rows[0].version)
    listed = select(pages.c.number, pages.c.picture).select_from(SHELF.join(pages))
    result = connection.execute(listed.where(allowed, pages.c.number.in_(inked))).all()
    pictures = {
        number: read_stored_file(request.site.auth.settings, digest) for number, digest in result
    }
    return Chapter(_heading(request.user.language, rows[0]), saved, pictures)


def _heading(language: str, row: Row[Any]) -> str:
    if row.version is None:
        return text(language, "notes.speeches")
    key = "notes.of_withdrawn" if row.state == State.WITHDRAWN else "notes.of_version"
    return text(language, key, title=row.title, number=row.number)
