"""A delegate chooses a subject, and writes, changes or takes back a comment."""

from sqlalchemy import Connection
from starlette.responses import Response

from db.engine import write
from hub.errors import NotFound
from hub.web.requests import PageRequest
from office.convening.comments.subjects import Subject, subjects_of
from office.convening.comments.tables import comments
from office.documents.access import readable, reader_of
from office.kit.formats import parse_id
from office.kit.forms import Form, LongTextField
from office.kit.rendering import render
from office.session.access import SessionContext, get_session


class CommentForm(Form):
    text = LongTextField("comments.text")


def every(request: PageRequest) -> Response:
    context = get_session(request)
    with request.site.office.connect() as connection:
        subjects = _user_subjects(connection, request, context)
    offered = [
        subject
        for subject in subjects
        if subject.is_open and subject.newest and not subject.comments
    ]
    written = [subject for subject in subjects if subject.comments]
    return render(request, "comments/own_list.html", held=context, offered=offered, written=written)


def one(request: PageRequest) -> Response:
    context = get_session(request)
    with request.site.office.connect() as connection:
        subject = _get_subject(connection, request, context)
    return _page(
        request, context, subject, CommentForm(request.user.language, None, _stored(subject))
    )


def save(request: PageRequest) -> Response:
    """Keep a comment; an empty one takes the earlier back."""
    context = get_session(request)
    with write(request.site.office) as connection:
        subject = _get_subject(connection, request, context)
        form = CommentForm(request.user.language, request.form, _stored(subject))
        if form.accepted() and subject.is_open:
            _keep(connection, request, context, subject, form.text.data)
            return request.redirect(f"/my/comments/{context.number}")
    return _page(request, context, subject, form)


def _keep(
    connection: Connection,
    request: PageRequest,
    context: SessionContext,
    subject: Subject,
    text: str,
) -> None:
    if text == _stored(subject)["text"]:
        return
    whose = {"session": context.number, "person": request.session.person}
    whose |= {"item": subject.item, "version": subject.version}
    connection.execute(comments.delete().filter_by(**whose))
    if text:
        connection.execute(comments.insert().values(**whose, text=text, at=request.now))


def _user_subjects(
    connection: Connection, request: PageRequest, context: SessionContext
) -> list[Subject]:
    visible = readable(reader_of(request))
    return subjects_of(connection, context, request.user.language, visible, request.session.person)


def _get_subject(connection: Connection, request: PageRequest, context: SessionContext) -> Subject:
    wanted = request.query.get("item", ""), parse_id(request.query.get("version", ""))
    for subject in _user_subjects(connection, request, context):
        if (subject.item, subject.version) == wanted:
            return subject
    raise NotFound


def _stored(subject: Subject) -> dict[str, str]:
    return {"text": subject.comments[0].text if subject.comments else ""}


def _page(
    request: PageRequest, context: SessionContext, subject: Subject, form: CommentForm
) -> Response:
    status = 400 if form.errors or (request.form and not subject.is_open) else 200
    return render(request, "comments/own.html", status, held=context, subject=subject, form=form)
