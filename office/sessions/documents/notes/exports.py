"""Exports a person's own notes as a Word file, for one document or for all sessions."""

from itertools import groupby

from msgspec import Struct, json
from sqlalchemy import select
from starlette.responses import Response

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.database.records import Record, fetch_all
from office.kit.download import download, make_file
from office.kit.files.content import read_stored_file
from office.kit.formats import parse_id
from office.kit.responses import json_errors
from office.sessions.documents.access import SHELF, readable_in_meeting, reader_of
from office.sessions.documents.notes.notebook import Notebook
from office.sessions.documents.notes.tables import notes
from office.sessions.documents.notes.word_file import Chapter, notes_as_docx
from office.sessions.documents.rules import State
from office.sessions.documents.tables import documents, pages, versions

MOST_PICTURES = 60  # further ink is drawn on white


class _Mark(Struct):
    kind: str
    page: int


class _SavedMark(Struct):
    """The kind and page of a saved note, which is all that the hub needs.

    A child process reads the strokes.
    """

    note: _Mark


class _SealedNote(Record, frozen=True):
    """A stored note with its version's facts. A speech belongs to no version."""

    version: int | None
    sealed: bytes
    title: str | None
    number: int | None
    state: str | None


@json_errors
def export(request: PageRequest) -> Response:
    notebook = Notebook(request.site.auth.key, reader_of(request))
    facts = documents.c.title, *versions.c["number", "state"]
    query = notebook.shown(notes.c.version, notes.c.sealed, *facts)
    if "document" in request.query:
        query = query.where(documents.c.id == parse_id(request.query["document"]))
    order = documents.c.session.desc().nulls_first(), documents.c.id, versions.c.number
    chapters: list[Chapter] = []
    sealed_notes = fetch_all(request.db, _SealedNote, query.order_by(*order))
    for _, group in groupby(sealed_notes, lambda note: note.version):
        max_pictures = MOST_PICTURES - sum(len(chapter.pictures) for chapter in chapters)
        chapters.append(_chapter(request, notebook, [*group], max_pictures))
    language = request.user.language
    created = make_file(notes_as_docx, _labels(language), chapters)
    return download(request, created, f"{text(language, 'notes.title')}.docx")


def _labels(language: str) -> dict[str, str]:
    return {
        "title": text(language, "notes.title"),
        "none": text(language, "notes.none"),
        "page": text(language, "notes.page"),
        "ink": text(language, "notes.ink"),
    }


def _chapter(
    request: PageRequest,
    notebook: Notebook,
    group: list[_SealedNote],
    max_pictures: int,
) -> Chapter:
    saved = [plain for note in group if (plain := notebook.unseal(note.sealed))]
    marks = (json.decode(plain, type=_SavedMark).note for plain in saved)
    inked = sorted({mark.page for mark in marks if mark.kind == "ink"})[:max_pictures]
    # The pages of a withdrawn version stay withdrawn; the person's own words and quotes do not.
    allowed = readable_in_meeting(notebook.reader) & (versions.c.id == group[0].version)
    listed = select(pages.c.number, pages.c.picture).select_from(SHELF.join(pages))
    result = request.db.execute(listed.where(allowed, pages.c.number.in_(inked))).all()
    pictures = {
        number: read_stored_file(request.site.auth.settings, digest) for number, digest in result
    }
    return Chapter(_heading(request.user.language, group[0]), saved, pictures)


def _heading(language: str, note: _SealedNote) -> str:
    if note.version is None:
        return text(language, "notes.speeches")
    key = "notes.of_withdrawn" if note.state == State.WITHDRAWN else "notes.of_version"
    return text(language, key, title=note.title, number=note.number)
