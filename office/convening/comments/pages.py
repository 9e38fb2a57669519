"""The office reads the comments item by item and takes them away as a table."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any

from sqlalchemy import func, select
from starlette.responses import Response

from db.engine import write
from hub.catalogue import text
from hub.clock import hall_time
from hub.web.asking import Ask
from office.convening.comments.subjects import Subject, subjects_of
from office.convening.comments.tables import comments
from office.documents.access import findable, reader_of
from office.kit.download import download, make_file
from office.kit.rendering import show
from office.kit.roles import SET_UP
from office.kit.today import Todo
from office.kit.written import id_in
from office.members.rules import roster_of
from office.session.visiting import Held, current, held

COLUMNS = ("item", "document", "who", "text", "day")


def front(ask: Ask) -> Response:
    found = held(ask)
    subjects, names = _commented(ask, found), _names(found)
    written = [row for subject in subjects for row in subject.comments]
    values = {"subjects": subjects, "names": names, "written": written}
    return show(ask, "comments/front.html", 200, held=found, **values)


def mark_read(ask: Ask) -> Response:
    """Mark those that were shown; what has come or changed since stays new."""
    shown = comments.c.session == held(ask).number, comments.c.id <= id_in(ask.form.get("last", ""))
    with write(ask.site.office) as connection:
        connection.execute(comments.update().where(*shown).values(read=True))
    return ask.go(ask.here.path)


def export(ask: Ask) -> Response:
    found, language = held(ask), ask.here.language
    names, form = _names(found), "xlsx" if ask.query.get("as") == "xlsx" else "docx"
    rows = [
        (one.heading, one.document, names[row.person], row.text, hall_time(row.at).date())
        for one in _commented(ask, found)
        for row in one.comments
    ]
    headings = [text(language, f"comments.head_{column}") for column in COLUMNS]
    title = text(language, "comments.title")
    made = make_file(as_table, form, title, found.meeting.session.name, headings, rows)
    return download(ask, made, f"gop-y-cua-dai-bieu.{form}")


def as_table(form: str, title: str, note: str, headings: list[str], rows: Sequence[Any]) -> bytes:
    """For a child process."""
    from office.kit.export import Export, as_docx, as_xlsx

    return (as_xlsx if form == "xlsx" else as_docx)(Export(title, note, headings, rows))


def today(ask: Ask) -> Iterator[Todo]:
    found = current(ask)
    if found and ask.here.roles & SET_UP and (count := unread(ask)):
        yield Todo(
            title=text(ask.here.language, "comments.todo", count=count),
            path=f"{found.path}/comments",
            act=text(ask.here.language, "comments.read"),
        )


def unread(ask: Ask) -> int:
    """Count the new comments of the current session that the page would show."""
    found = current(ask)
    if found is None:
        return 0
    with ask.site.office.connect() as connection:
        new = select(func.count()).select_from(comments).filter_by(session=found.number, read=False)
        if not connection.scalar(new):
            return 0
    return sum(not row.read for one in _commented(ask, found) for row in one.comments)


def _commented(ask: Ask, found: Held) -> list[Subject]:
    with ask.site.office.connect() as connection:
        subjects = subjects_of(connection, found, ask.here.language, findable(reader_of(ask)))
    return [one for one in subjects if one.comments]


def _names(found: Held) -> dict[str, str]:
    """Return everybody's name: a delegate may have left the list since writing."""
    known = {one.id: one.name for one in found.meeting.people.values()}
    return defaultdict(lambda: "–", known | {it.id: it.label for it in roster_of(found.meeting)})
