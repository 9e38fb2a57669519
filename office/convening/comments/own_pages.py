"""A delegate chooses a subject, and writes, changes or takes back a comment."""

from sqlalchemy import Connection
from starlette.responses import Response

from db.engine import write
from hub.meeting.base import Refused
from hub.web.asking import Ask
from office.convening.comments.subjects import Subject, subjects_of
from office.convening.comments.tables import comments
from office.documents.access import readable, reader_of
from office.kit.forms import Form, LongTextField
from office.kit.rendering import show
from office.kit.written import id_in
from office.session.visiting import Held, held


class CommentForm(Form):
    text = LongTextField("comments.text")


def every(ask: Ask) -> Response:
    found = held(ask)
    with ask.site.office.connect() as connection:
        subjects = _own(connection, ask, found)
    offered = [one for one in subjects if one.is_open and one.newest and not one.comments]
    written = [one for one in subjects if one.comments]
    return show(ask, "comments/own_list.html", held=found, offered=offered, written=written)


def one(ask: Ask) -> Response:
    found = held(ask)
    with ask.site.office.connect() as connection:
        subject = _asked(connection, ask, found)
    return _page(ask, found, subject, CommentForm(ask.here.language, None, _stored(subject)))


def save(ask: Ask) -> Response:
    """Keep a comment; an empty one takes the earlier back."""
    found = held(ask)
    with write(ask.site.office) as connection:
        subject = _asked(connection, ask, found)
        form = CommentForm(ask.here.language, ask.form, _stored(subject))
        if form.accepted() and subject.is_open:
            _keep(connection, ask, found, subject, form.text.data)
            return ask.go(f"/my/comments/{found.number}")
    return _page(ask, found, subject, form)


def _keep(connection: Connection, ask: Ask, found: Held, subject: Subject, text: str) -> None:
    if text == _stored(subject)["text"]:
        return
    whose = {"session": found.number, "person": ask.session.person}
    whose |= {"item": subject.item, "version": subject.version}
    connection.execute(comments.delete().filter_by(**whose))
    if text:
        connection.execute(comments.insert().values(**whose, text=text, at=ask.now))


def _own(connection: Connection, ask: Ask, found: Held) -> list[Subject]:
    visible = readable(reader_of(ask))
    return subjects_of(connection, found, ask.here.language, visible, ask.session.person)


def _asked(connection: Connection, ask: Ask, found: Held) -> Subject:
    wanted = ask.query.get("item", ""), id_in(ask.query.get("version", ""))
    for subject in _own(connection, ask, found):
        if (subject.item, subject.version) == wanted:
            return subject
    raise Refused("doors.no_page")


def _stored(subject: Subject) -> dict[str, str]:
    return {"text": subject.comments[0].text if subject.comments else ""}


def _page(ask: Ask, found: Held, subject: Subject, form: CommentForm) -> Response:
    status = 400 if form.errors or (ask.form and not subject.is_open) else 200
    return show(ask, "comments/own.html", status, held=found, subject=subject, form=form)
