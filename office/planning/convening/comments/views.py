"""The office reads the comments item by item, and exports them as a table."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any

from sqlalchemy import func, select
from starlette.responses import Response

from db.engine import write
from hub.catalogue import text
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.kit.download import download, make_file
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.roles import ORGANIZERS
from office.kit.today import Todo
from office.planning.convening.comments.tables import comments
from office.planning.convening.comments.targets import CommentTarget, targets_of
from office.sessions.documents.access import findable, reader_of
from office.sessions.members.rules import roster_of
from office.sessions.session.access import (
    SessionContext,
    get_next_session,
    get_session,
    upcoming_sessions,
)

COLUMNS = ("item", "document", "who", "text", "day")


def index(request: PageRequest) -> Response:
    context = get_session(request)
    targets, names = _commented(request, context), _names(context)
    written = [comment for target in targets for comment in target.comments]
    values = {"targets": targets, "names": names, "written": written}
    return render(request, "comments/front.html", 200, held=context, **values)


def mark_read(request: PageRequest) -> Response:
    """Mark the comments that the page showed as read. Newer or changed ones stay unread."""
    shown = (
        comments.c.session == get_session(request).number,
        comments.c.id <= parse_id(request.form.get("last", "")),
    )
    with write(request.site.office) as connection:
        connection.execute(comments.update().where(*shown).values(read=True))
    return request.redirect(request.user.path)


def export(request: PageRequest) -> Response:
    """Download all comments as a Word file or, with `?as=xlsx`, as a workbook."""
    context, language = get_session(request), request.user.language
    names, extension = _names(context), "xlsx" if request.query.get("as") == "xlsx" else "docx"
    rows = [
        (
            target.heading,
            target.document,
            names[comment.person],
            comment.text,
            localtime(comment.at).date(),
        )
        for target in _commented(request, context)
        for comment in target.comments
    ]
    headings = [text(language, f"comments.head_{column}") for column in COLUMNS]
    title = text(language, "comments.title")
    result = make_file(as_table, extension, title, context.meeting.session.name, headings, rows)
    return download(request, result, f"gop-y-cua-dai-bieu.{extension}")


def as_table(form: str, title: str, note: str, headings: list[str], rows: Sequence[Any]) -> bytes:
    """Return the rows as an XLSX or DOCX file, as `form` says. This runs in a child process."""
    from office.kit.export import Export, as_docx, as_xlsx

    return (as_xlsx if form == "xlsx" else as_docx)(Export(title, note, headings, rows))


def today(request: PageRequest) -> Iterator[Todo]:
    for context in upcoming_sessions(request):
        if count := _unread_in(request, context):
            yield Todo(
                title=text(request.user.language, "comments.todo", count=count),
                path=f"{context.path}/comments",
                act=text(request.user.language, "comments.read"),
            )


def unread(request: PageRequest) -> int:
    """Count the new comments of the visitor's next session that the page would show."""
    context = get_next_session(request)
    return _unread_in(request, context) if context else 0


def _unread_in(request: PageRequest, context: SessionContext) -> int:
    """Count a session's unread comments that the user may see. Only organizers have any."""
    if not context.roles & ORGANIZERS:
        return 0
    new = select(func.count()).select_from(comments).filter_by(session=context.number, read=False)
    if not request.db.scalar(new):
        return 0
    return sum(
        not comment.read for target in _commented(request, context) for comment in target.comments
    )


def _commented(request: PageRequest, context: SessionContext) -> list[CommentTarget]:
    targets = targets_of(request.db, context, request.user.language, findable(reader_of(request)))
    return [target for target in targets if target.comments]


def _names(context: SessionContext) -> dict[str, str]:
    """Return everybody's name: a delegate may have left the list since writing."""
    known = {person.id: person.name for person in context.meeting.people.values()}
    return defaultdict(
        lambda: "–",
        known | {delegate.id: delegate.label for delegate in roster_of(context.meeting)},
    )
