"""Synchronizes notes with a tablet: it sends its edits, and gets the notes that it lacks."""

from typing import Annotated

from msgspec import DecodeError, Meta, Raw, Struct, json
from sqlalchemy import Connection, func
from starlette.responses import Response

from db.engine import write
from hub.errors import NotFound, UserError
from hub.web.rendering import error_message
from hub.web.requests import PageRequest
from office.kit.responses import json_errors, json_response
from office.sessions.documents.access import reader_of
from office.sessions.documents.notes.notebook import Notebook
from office.sessions.documents.notes.shapes import Edit, Id, Revision
from office.sessions.documents.notes.tables import notes
from office.sessions.documents.tables import documents

MOST_EDITS = 20  # at a time: all writers of the office wait meanwhile


class Exchange(Struct, frozen=True):
    """A tablet's request. `known` has the highest revision that it holds of each version."""

    person: str
    session: Id
    document: Id = 0  # the open one, which may be of another session
    known: dict[int, Revision] = {}
    edits: Annotated[list[Raw], Meta(max_length=MOST_EDITS)] = []


@json_errors
def sync(request: PageRequest) -> Response:
    """Save the edits. `refused` has an entry for each: why it is not saved, or null."""
    try:
        sent = json.decode(request.form.get("exchange", ""), type=Exchange)
    except DecodeError, RecursionError:
        raise UserError("notes.unreadable") from None
    if sent.person != request.session.person:  # somebody else has signed in on this tablet
        raise NotFound
    notebook = Notebook(request.site.auth.key, reader_of(request))
    refusals: list[UserError | None] = []
    if sent.edits:
        with write(request.site.office) as connection:
            revision = notebook.next_revision(connection)
            refusals = [_save(connection, notebook, edit, revision) for edit in sent.edits]
    messages = [refusal and error_message(request.user.language, refusal) for refusal in refusals]
    has_notes = request.db.scalar(notebook.shown(notes.c.id).limit(1)) is not None  # to export
    news = _version_updates(request.db, notebook, sent)
    return json_response({"refused": messages, "versions": news, "some": has_notes})


def _save(connection: Connection, notebook: Notebook, edit: Raw, revision: int) -> UserError | None:
    try:
        notebook.save(connection, json.decode(edit, type=Edit), revision)
    except DecodeError:
        return UserError("notes.unreadable")
    except UserError as error:
        return error
    return None


def _version_updates(
    connection: Connection, notebook: Notebook, sent: Exchange
) -> list[dict[str, object]]:
    """List each version that has notes, with the notes that the tablet lacks.

    `sum` adds up the version's revisions. If the tablet's own sum differs, it has missed a
    deletion.
    """
    asked = (documents.c.session == sent.session) | (documents.c.id == sent.document)
    groups = notes.c.version, documents.c.id
    totals = notebook.shown(*groups, func.max(notes.c.revision), func.sum(notes.c.revision))
    rows = connection.execute(totals.where(asked | notes.c.version.is_(None)).group_by(*groups))
    listed: list[dict[str, object]] = []
    for version, document, last, total in rows.all():
        known = sent.known.get(version or 0, 0)
        newer = _notes_after(connection, notebook, version, known) if last > known else []
        facts = {"id": version or 0, "document": document or 0, "sum": int(total)}
        listed.append({**facts, "newer": newer})
    return listed


def _notes_after(
    connection: Connection, notebook: Notebook, version: int | None, known: int
) -> list[dict[str, object]]:
    rows = notebook.shown(notes.c.revision, notes.c.sealed)
    result = connection.execute(rows.where(notes.c.version == version, notes.c.revision > known))
    opened = ((revision, notebook.unseal(sealed)) for revision, sealed in result)
    return [{"revision": revision, "saved": Raw(plain)} for revision, plain in opened if plain]
