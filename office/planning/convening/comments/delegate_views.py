"""A delegate chooses a subject, and writes, changes or takes back a comment."""

from sqlalchemy import Connection
from starlette.responses import Response

from db.engine import write
from hub.errors import NotFound
from hub.web.requests import PageRequest
from office.kit.formats import parse_id
from office.kit.forms import Form, LongTextField
from office.kit.rendering import render
from office.planning.convening.comments.subjects import CommentSubject, subjects_of
from office.planning.convening.comments.tables import comments
from office.sessions.documents.access import readable, reader_of
from office.sessions.session.access import SessionContext, get_session


class CommentForm(Form):
    text = LongTextField("comments.text")


def index(request: PageRequest) -> Response:
    context = get_session(request)
    subjects = _user_subjects(request.db, request, context)
    offered = [
        subject
        for subject in subjects
        if subject.is_open and subject.newest and not subject.comments
    ]
    written = [subject for subject in subjects if subject.comments]
    return render(request, "comments/own_list.html", held=context, offered=offered, written=written)


def edit(request: PageRequest) -> Response:
    context = get_session(request)
    subject = _get_subject(request.db, request, context)
    return _page(
        request, context, subject, CommentForm(request.user.language, None, _form_values(subject))
    )


def save(request: PageRequest) -> Response:
    """Save a comment. An empty text withdraws the earlier one."""
    context = get_session(request)
    with write(request.site.office) as connection:
        subject = _get_subject(connection, request, context)
        form = CommentForm(request.user.language, request.form, _form_values(subject))
        if form.accepted() and subject.is_open:
            _store_comment(connection, request, context, subject, form.text.data)
            return request.redirect(f"/my/comments/{context.number}")
    return _page(request, context, subject, form)


def _store_comment(
    connection: Connection,
    request: PageRequest,
    context: SessionContext,
    subject: CommentSubject,
    text: str,
) -> None:
    """Replace the user's comment on a subject if its text has changed. An empty one deletes it."""
    if text == _form_values(subject)["text"]:
        return
    key = {"session": context.number, "person": request.session.person}
    key |= {"item": subject.item, "version": subject.version}
    connection.execute(comments.delete().filter_by(**key))
    if text:
        connection.execute(comments.insert().values(**key, text=text, at=request.now))


def _user_subjects(
    connection: Connection, request: PageRequest, context: SessionContext
) -> list[CommentSubject]:
    """Return the subjects that the user may read, each with only their own comment."""
    visible = readable(reader_of(request))
    return subjects_of(connection, context, request.user.language, visible, request.session.person)


def _get_subject(
    connection: Connection, request: PageRequest, context: SessionContext
) -> CommentSubject:
    wanted = request.query.get("item", ""), parse_id(request.query.get("version", ""))
    for subject in _user_subjects(connection, request, context):
        if (subject.item, subject.version) == wanted:
            return subject
    raise NotFound


def _form_values(subject: CommentSubject) -> dict[str, str]:
    return {"text": subject.comments[0].text if subject.comments else ""}


def _page(
    request: PageRequest, context: SessionContext, subject: CommentSubject, form: CommentForm
) -> Response:
    """Render the comment form, with status 400 if it is invalid or was sent too late."""
    status = 400 if form.errors or (request.form and not subject.is_open) else 200
    return render(request, "comments/own.html", status, held=context, subject=subject, form=form)
