"""The routes for presenting. A display gets only the page that is now being presented."""

import secrets

from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.meeting.base import HALL, HUB_ACTOR, CommandContext
from hub.meeting.conditions import business_room
from hub.meeting.sitting.presentations import Present, capacity_of
from hub.web.requests import PageRequest
from hub.web.users import csrf_token
from office.kit.formats import parse_id
from office.kit.responses import json_errors, json_response
from office.kit.sessions import screen_session
from office.kit.shortcuts import or_404
from office.sessions.documents.access import readable, version_for
from office.sessions.documents.page_responses import described_page, picture_of
from office.sessions.documents.presenting.presentable import least_privileged_reader
from office.sessions.documents.queries import find_page
from office.sessions.documents.shelf.lists import shelf_of
from office.sessions.documents.tables import RenditionPage, VersionWithOutline
from office.sessions.session.access import command_context


@json_errors
def presentable(request: PageRequest) -> Response:
    session = screen_session(request)
    reader = least_privileged_reader(session, request.site)
    listed = shelf_of(request.db, reader, session)
    return json_response(listed | {"token": csrf_token(request.site, request.user)})


@json_errors
def present(request: PageRequest) -> Response:
    """Show a version on a room's screens, if everybody in the session may read it.

    The hub, which runs the live session, gets the command with the user as the presenter.
    """
    session, room = screen_session(request), request.form.get("room", HALL)
    meeting = request.site.sessions.meeting(session)
    if room not in meeting.rooms:
        raise UserError("unknown_room")
    room = business_room(meeting, room)
    row = version_for(
        request.db,
        request.path["version"],
        readable(least_privileged_reader(session, request.site)),
    )
    command = Present(
        room=room,
        version=row.id,
        pages=row.pages,
        page=parse_id(request.form.get("page", "1")),
        person=request.session.person,
        capacity=capacity_of(meeting, command_context(request, session), room),
    )
    request.site.sessions.ask(
        session, CommandContext(HUB_ACTOR, request.now), [(secrets.token_hex(16), command)]
    )
    return Response(status_code=204)


@json_errors
def picture(request: PageRequest) -> Response:
    return picture_of(request, _get_presented_page(request)[1].picture)


@json_errors
def words(request: PageRequest) -> Response:
    return described_page(request, *_get_presented_page(request))


def _get_presented_page(request: PageRequest) -> tuple[VersionWithOutline, RenditionPage]:
    session, raw_value = screen_session(request), request.path["version"]
    wanted = parse_id(raw_value), parse_id(request.path["page"])
    presentations = request.site.sessions.meeting(session).presentations.values()
    if wanted not in [(presentation.version, presentation.page) for presentation in presentations]:
        raise NotFound
    version = version_for(
        request.db, raw_value, readable(least_privileged_reader(session, request.site))
    )
    page = find_page(request.db, version.rendition, wanted[1])
    return version, or_404(page)
