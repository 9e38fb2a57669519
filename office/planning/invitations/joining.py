"""Lets a guest who has no credentials enter the meeting from their invitation's link."""

from starlette.responses import Response

from db.engine import write
from hub.auth import sessions, sign_in
from hub.auth.service import Door
from hub.errors import UserError
from hub.web.requests import PageRequest
from hub.web.users import set_session_cookie
from office.planning.invitations.rules import OUTSIDE_PREFIX
from office.sessions.meetings.rules import GUEST_ROLES


def may_join(request: PageRequest, person: str, number: int) -> bool:
    """Return whether an outside guest may enter a meeting today with only their link.

    The organizer can copy the link, so the account must open no other organizer's meeting.
    """
    schedule = request.site.sessions.schedule()
    if not person.startswith(OUTSIDE_PREFIX) or not schedule.is_today(number):
        return False
    listed = [outline for outline in schedule.outlines.values() if person in outline.roles]
    hosts = {entry.host and (entry.host.organizer, entry.host.name) for entry in listed}
    has_one_host = len(hosts) == 1
    is_only_guest = all(entry.roles[person] <= GUEST_ROLES for entry in listed)
    return has_one_host and is_only_guest


def join(request: PageRequest, person: str, number: int) -> Response:
    """Sign a guest in as a participant at a seat, and redirect them into the meeting."""
    if not may_join(request, person, number):
        raise UserError("doors.not_allowed")
    auth = request.site.auth
    client = request.user.visit
    with write(auth.engine) as connection:
        new_session = sign_in.by_link(connection, auth, person, Door.SEAT, client, request.now)
    auth.notify_revoked(list(new_session.replaced))
    set_session_cookie(request.site, request.user, new_session)
    return request.redirect(f"/meetings/{number}?door=seat")


def sign_out_guest(request: PageRequest, person: str) -> None:
    """End the sign-ins that a withdrawn link gave."""
    if person.startswith(OUTSIDE_PREFIX):
        sessions.revoke_person(request.site.auth, person, request.acting_user, request.now)
