"""Loads the message that a request may open, and what the pages show of it."""

from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Connection, Select
from starlette.responses import Response

from hub.auth.keys import Key
from hub.clock import localtime
from hub.errors import NotFound
from hub.meeting.people import Role
from hub.web.requests import PageRequest
from office.kit.formats import parse_id
from office.kit.paging import paginate
from office.kit.shortcuts import or_404
from office.public.delegate_messages import queries
from office.public.delegate_messages.rules import WITH_DELEGATE, State
from office.public.delegate_messages.tables import ReceivedMessage, messages
from office.public.delegate_messages.track import history
from office.public.publishing.sessions.public import delegate_key
from office.public.submissions import store
from office.public.submissions.files import files_of, send_sealed

# A session's secretaries are left out: they are often delegates themselves.
CLERKS = frozenset({Role.ADMINISTRATOR, Role.CLERK})


class OpenedMessage(NamedTuple):
    stored: ReceivedMessage
    content: store.Content  # empty if it is protected or erased
    received: date
    waited: int  # days
    overdue: bool


def seal_of(request: PageRequest) -> Key:
    return store.key_of(request.site.auth.settings)


def readable_by_delegate(request: PageRequest) -> ColumnElement[bool]:
    mine = messages.c.delegate == delegate_key(request.session.person)
    return mine & messages.c.state.in_(WITH_DELEGATE)


def get_own(connection: Connection, request: PageRequest) -> ReceivedMessage:
    """Return the message that the path names, if the signed-in delegate may read it."""
    return or_404(
        queries.find(connection, parse_id(request.path["id"]), readable_by_delegate(request))
    )


def get_any(connection: Connection, request: PageRequest) -> ReceivedMessage:
    """Return the message that the path names, whichever delegate has it."""
    return or_404(queries.find(connection, parse_id(request.path["id"])))


def open_message(request: PageRequest, message: ReceivedMessage) -> OpenedMessage:
    """Decrypt a message for a page. A protected one's content is left empty."""
    hidden = message.state == State.PROTECTED
    content = store.unseal(seal_of(request), None if hidden else message.content)
    received = localtime(message.at).date()
    overdue = message.state == State.WAITING and message.due < request.today
    return OpenedMessage(message, content, received, (request.today - received).days, overdue)


def page_of(request: PageRequest, query: Select[Any]) -> dict[str, Any]:
    rows, paginator = paginate(request.db, request, query)
    listed = [open_message(request, message) for message in map(ReceivedMessage.from_row, rows)]
    return {"messages": listed, "paginator": paginator}


def details(request: PageRequest, message: ReceivedMessage) -> dict[str, Any]:
    settings, language = request.site.auth.settings, request.user.language
    steps = history(request.db, settings, message, language, request.now)
    files = () if message.state == State.PROTECTED else files_of(request.db, message.id)
    return {"message": open_message(request, message), "files": files, "steps": steps}


def send_file(request: PageRequest, message: ReceivedMessage) -> Response:
    """Send the message's file that the path names, unless the message is protected."""
    if message.state == State.PROTECTED:
        raise NotFound
    return send_sealed(request, message.id, parse_id(request.path["file"]))
