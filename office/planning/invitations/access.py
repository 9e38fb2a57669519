"""Loads the meeting that a page names. One that the user may not know of is not found."""

from hub.errors import NotFound, UserError
from hub.meeting.conditions import has_begun
from hub.web.requests import PageRequest
from office.kit.formats import parse_id
from office.sessions.meetings.permissions import may_manage
from office.sessions.session.access import FORM_TIMEOUT, SessionContext


def get_meeting(request: PageRequest, number: int = 0) -> SessionContext:
    """Return a body's meeting by its number, or by the path. Raise NotFound if it is hidden."""
    number = number or parse_id(request.path.get("session", ""))
    sessions = request.site.sessions
    if number not in sessions.schedule().private or not request.user.knows_of(number):
        raise NotFound
    meeting = sessions.meeting(number, FORM_TIMEOUT)
    return SessionContext(number, meeting, request.user.roles_in(number))


def get_managed(request: PageRequest, number: int = 0) -> SessionContext:
    """Return a meeting, and refuse a user who may not manage it."""
    context = get_meeting(request, number)
    if not may_manage(request, context.number):
        raise UserError("doors.not_allowed")
    return context


def get_unopened(request: PageRequest, number: int = 0) -> SessionContext:
    """Return a meeting that the user may manage, and refuse it if it has begun."""
    context = get_managed(request, number)
    if has_begun(context.meeting):
        raise UserError("invitations.begun")
    return context
