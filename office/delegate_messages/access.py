"""Loads the message that a request may open, and what the pages show of it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

from hub.clock import localtime
from hub.errors import NotFound
from hub.meeting.people import Role
from office.delegate_messages import queries
from office.delegate_messages.rules import WITH_DELEGATE, State
from office.delegate_messages.tables import messages
from office.delegate_messages.track import history
from office.kit.formats import parse_id
from office.kit.paging import paginate
from office.kit.shortcuts import or_404
from office.publishing.sessions.public import delegate_key
from office.submissions import store
from office.submissions.files import files_of, send_sealed

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import ColumnElement, Connection, Row, Select
    from starlette.responses import Response

    from hub.auth.keys import Key
    from hub.web.requests import PageRequest

# A session's secretaries are left out: they are often delegates themselves.
CLERKS = frozenset({Role.ADMINISTRATOR, Role.CLERK})


class Message(NamedTuple):
    row: Row[Any]
    content: store.Content  # empty if it is protected or erased
    received: date
    waited: int  # days
    overdue: bool


def seal_of(request: PageRequest) -> Key:
    return store.key_of(request.site.auth.settings)


def own(request: PageRequest) -> ColumnElement[bool]:
    mine = messages.c.delegate == delegate_key(request.session.person)
    return mine & messages.c.state.in_(WITH_DELEGATE)


def get_own(connection: Connection, request: PageRequest) -> Row[Any]:
    return or_404(queries.find(connection, parse_id(request.path["id"]), own(request)))


def get_any(connection: Connection, request: PageRequest) -> Row[Any]:
    return or_404(queries.find(connection, parse_id(request.path["id"])))


def opened(request: PageRequest, row: Row[Any]) -> Message:
    hidden = row.state == State.PROTECTED
    content = store.unseal(seal_of(request), None if hidden else row.content)
    received = localtime(row.at).date()
    overdue = row.state == State.WAITING and row.due < request.today
    return Message(row, content, received, (request.today - received).days, overdue)


def page_of(connection: Connection, request: PageRequest, query: Select[Any]) -> dict[str, Any]:
    """Return the requested page of a list, as values for its template."""
    rows, paginator = paginate(connection, request, query)
    return {"messages": [opened(request, row) for row in rows], "paginator": paginator}


def details(connection: Connection, request: PageRequest, row: Row[Any]) -> dict[str, Any]:
    """Return one message with its files and history, as values for its template."""
    settings, language = request.site.auth.settings, request.user.language
    steps = history(connection, settings, row, language, request.now)
    files = () if row.state == State.PROTECTED else files_of(connection, row.id)
    return {"message": opened(request, row), "files": files, "steps": steps}


def send_file(request: PageRequest, row: Row[Any]) -> Response:
    if row.state == State.PROTECTED:
        raise NotFound
    return send_sealed(request, row.id, parse_id(request.path["file"]))
