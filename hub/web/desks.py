"""Choose a user's home page, and explain to chairs how to open the desk with card and PIN."""

from urllib.parse import urlencode

from starlette.responses import Response
from starlette.routing import Route

from hub.auth import desks, devices, first_run, rights, sessions
from hub.auth.service import Door
from hub.meeting.people import Role
from hub.meeting.sitting.schedule import Timing
from hub.web.access import DEPUTIES, SCREENS, TABLET
from hub.web.requests import PageRequest, get_endpoint
from hub.web.users import OPEN_SECONDS, roles_expected, roles_held

INSTRUCTIONS_PATH = "/sign-in/desk"


def is_leader(request: PageRequest, person: str) -> bool:
    """Return whether a person leads any session or group. Closed ones count, for their minutes."""
    led = request.site.sessions.schedule().sessions_of(person, rights.LEADING)
    return bool(roles_held(request.site, person) & rights.LEADING) or any(led)


def is_desk(request: PageRequest) -> bool:
    """Return whether the request comes from a device registered as a desk."""
    return request.user.visit.device in desks.list_desks(request.site.auth)


def home_path(request: PageRequest) -> str:
    """Return the signed-in user's home page. A group's desk has its own URL."""
    if request.site.sessions.current() is None and first_run.is_guided(
        request.site.auth, request.user.roles
    ):
        return first_run.GUIDE
    number = _next_desk(request)
    roles = (request.user.roles - request.user.unlisted_roles) | request.user.roles_in(number)
    if not roles & rights.STAFF and first_council_session(request, rights.DESK):
        return "/office"  # only the papers of a closed session are left to them
    roles |= request.user.roles_in(first_council_session(request, TABLET))
    if not roles and roles_expected(request.site, request.session.person) & rights.STAFF:
        return "/sign-in/staff"  # they signed in as a delegate, but are only staff
    if not roles and request.user.posts():
        return "/office"
    if not roles and (request.user.unlisted_roles or request.user.may(DEPUTIES)):
        return "/my"
    default = rights.landing_path(roles)
    standing_only = not request.site.roles_of(request.session.person)
    if default == "/desk" and standing_only and request.site.sessions.current() is None:
        return "/office"  # a desk without a session shows nothing
    if default == "/tablet" and number and Role.GROUP_SECRETARY in roles:
        for room in request.site.sessions.meeting(number, OPEN_SECONDS).rooms.values():
            if not room.aside and request.session.person in (room.presiding, room.secretary):
                return f"/desk?{urlencode({'room': room.id})}"
    return default


def first_council_session(request: PageRequest, roles: frozenset[Role]) -> int | None:
    """Like `User.first_session`, without the bodies' meetings."""
    private = request.site.sessions.schedule().private
    held = request.user.roles_by_session().items()
    return next((number for number, own in held if own & roles and number not in private), None)


def _next_desk(request: PageRequest) -> int | None:
    """Return the user's next session at a desk, or None if all of those are closed."""
    number = first_council_session(request, SCREENS["desk"])
    return (
        None
        if request.site.sessions.schedule().timing.get(number or 0) is Timing.CLOSED
        else number
    )


def needs_desk(request: PageRequest) -> bool:
    """Return whether a leader signed in at a seat, and has no desk open or no role at a seat."""
    current = request.session
    # A vice-chair or secretary who checks in at a seat must not miss a vote over the instructions.
    voting = "check_in" in request.form and Role.DELEGATE in request.user.roles
    leading = frozenset({Role.PRESIDING}) if voting else rights.LEADING
    if current.door is not Door.SEAT or not roles_expected(request.site, current.person) & leading:
        return False
    user_sessions = sessions.of_person(request.site.auth, current.person, request.now)
    return not request.user.roles or all(session.door is not Door.DESK for session in user_sessions)


def desk_instructions(request: PageRequest) -> Response:
    """Explain how to reach the desk from a device that is not registered as one."""
    if is_desk(request):
        return request.redirect("/sign-in")
    devices.record_seen(request.site.auth, request.user.visit, request.now)
    mark = devices.short_id(request.user.visit.device)
    return request.render(
        "desk_way.html", mark=mark, any_desk=bool(desks.list_desks(request.site.auth))
    )


ROUTES = [Route(INSTRUCTIONS_PATH, get_endpoint(desk_instructions), methods=["GET"])]
