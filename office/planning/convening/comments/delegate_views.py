"""A delegate chooses a target, and writes, changes or takes back a comment."""

from sqlalchemy import Connection
from starlette.responses import Response

from db.engine import write
from hub.errors import NotFound
from hub.web.requests import PageRequest
from office.kit.formats import parse_id
from office.kit.forms import Form, LongTextField
from office.kit.rendering import render
from office.planning.convening.comments.tables import comments
from office.planning.convening.comments.targets import CommentTarget, targets_of
from office.sessions.documents.access import readable, reader_of
from office.sessions.session.access import SessionContext, get_session


class CommentForm(Form):
    text = LongTextField("comments.text")


def index(request: PageRequest) -> Response:
    context = get_session(request)
    targets = _user_targets(request.db, request, context)
    offered = [
        target for target in targets if target.is_open and target.newest and not target.comments
    ]
    written = [target for target in targets if target.comments]
    return render(request, "comments/own_list.html", held=context, offered=offered, written=written)


def edit(request: PageRequest) -> Response:
    context = get_session(request)
    target = _get_target(request.db, request, context)
    return _page(
        request, context, target, CommentForm(request.user.language, None, _form_values(target))
    )


def save(request: PageRequest) -> Response:
    """Save a comment. An empty text withdraws the earlier one."""
    context = get_session(request)
    with write(request.site.office) as connection:
        target = _get_target(connection, request, context)
        form = CommentForm(request.user.language, request.form, _form_values(target))
        if form.accepted() and target.is_open:
            _store_comment(connection, request, context, target, form.text.data)
            return request.redirect(f"/my/comments/{context.number}")
    return _page(request, context, target, form)


def _store_comment(
    connection: Connection,
    request: PageRequest,
    context: SessionContext,
    target: CommentTarget,
    text: str,
) -> None:
    """Replace the user's comment on a target if its text has changed. An empty one deletes it."""
    if text == _form_values(target)["text"]:
        return
    key = {"session": context.number, "person": request.session.person}
    key |= {"item": target.item, "version": target.version}
    connection.execute(comments.delete().filter_by(**key))
    if text:
        connection.execute(comments.insert().values(**key, text=text, at=request.now))


def _user_targets(
    connection: Connection, request: PageRequest, context: SessionContext
) -> list[CommentTarget]:
    """Return the targets that the user may read, each with only their own comment."""
    visible = readable(reader_of(request))
    return targets_of(connection, context, request.user.language, visible, request.session.person)


def _get_target(
    connection: Connection, request: PageRequest, context: SessionContext
) -> CommentTarget:
    wanted = request.query.get("item", ""), parse_id(request.query.get("version", ""))
    for target in _user_targets(connection, request, context):
        if (target.item, target.version) == wanted:
            return target
    raise NotFound


def _form_values(target: CommentTarget) -> dict[str, str]:
    return {"text": target.comments[0].text if target.comments else ""}


def _page(
    request: PageRequest, context: SessionContext, target: CommentTarget, form: CommentForm
) -> Response:
    """Render the comment form, with status 400 if it is invalid or was sent too late."""
    status = 400 if form.errors or (request.form and not target.is_open) else 200
    return render(request, "comments/own.html", status, held=context, target=target, form=form)
