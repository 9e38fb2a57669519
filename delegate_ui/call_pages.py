"""The pages of an online meeting's call: for those on its list, and for guests of its link."""

import secrets

from starlette.responses import PlainTextResponse, Response
from starlette.routing import Route

from hub.auth.limits import address_key
from hub.errors import NotFound, UserError
from hub.meeting.base import HUB_ACTOR, CommandContext
from hub.meeting.kinds import Stage
from hub.meeting.media.call import CALLERS, MODERATORS, AskToJoin
from hub.meeting.media.call_access import is_admitted_guest, is_running
from hub.meeting.state.call_state import GuestStage
from hub.meeting.state.meeting import Meeting
from hub.web.access import session_number
from hub.web.bundle import entry_bundle, screen_page
from hub.web.guest_links import guest_id, link_token, link_version
from hub.web.page_owner import owner_of
from hub.web.rendering import with_cookies
from hub.web.requests import PageRequest, get_endpoint, post_endpoint
from hub.web.users import OPEN_SECONDS

SCREEN = "delegate_ui"


def room(request: PageRequest) -> Response:
    meeting = _meeting(request)
    # Trying the camera the day before is not attendance.
    due = meeting.session.stage is Stage.OPEN or meeting.session.starts <= str(request.today)
    return _screen(request, "call", attend="yes" if due else "")


def link(request: PageRequest) -> Response:
    """Give a moderator the current guest link."""
    number = _number(request)
    if not request.user.roles_in(number) & MODERATORS:
        raise NotFound
    token = link_token(request.site, number, _meeting(request).call.link)
    return PlainTextResponse(f"{request.origin}/join/{number}/{token}")


def join(request: PageRequest) -> Response:
    """Show a guest their next step. With `?state`, only name it, for the page that waits."""
    state = _guest_state(request)
    if "state" in request.query:
        return PlainTextResponse(state)
    if state == "listed":
        return request.redirect(f"/call/{_number(request)}")
    if state in ("waiting", "admitted"):
        return _screen(request, "guest", link=request.path["link"], state=state)
    status = {"new": 200, "ended": 404}.get(state, 403)
    return request.render("join.html", status, state=state, name="")


def ask_to_join(request: PageRequest) -> Response:
    name = request.form.get("name", "")
    try:
        if _guest_state(request) == "new":
            _add_guest(request, name)
    except UserError as error:
        values = {"state": "new", "name": name, "refusal": error}
        return request.render("join.html", 400, **values)
    return request.redirect(request.user.path)


def _add_guest(request: PageRequest, name: str) -> None:
    site = request.site
    number = _number(request)
    if not site.auth.addresses.take(address_key(request.user.address), request.now):
        raise UserError("doors.too_many")
    command = AskToJoin(
        guest=guest_id(site, number, request.user.device),
        name=name,
        link=link_version(site, number, request.path["link"]) or 0,
    )
    context = CommandContext(HUB_ACTOR, request.now)
    site.sessions.ask(number, context, [(secrets.token_hex(16), command)])


def _guest_state(request: PageRequest) -> str:
    number = _number(request)
    version = link_version(request.site, number, request.path["link"])
    if version is None:
        return "ended"
    meeting = request.site.sessions.meeting(number, OPEN_SECONDS)
    if not is_running(meeting):
        return "ended"
    if request.user.roles_in(number) & CALLERS and request.session.person in meeting.people:
        return "listed"
    person = guest_id(request.site, number, request.user.device)
    guest = meeting.call.guests.get(person)
    if guest is None:
        return "new" if version == meeting.call.link else "ended"
    shut_out = guest.stage is GuestStage.ADMITTED and not is_admitted_guest(meeting, person)
    return "waiting" if shut_out else guest.stage.value


def _number(request: PageRequest) -> int:
    return session_number(request.path["meeting"])


def _meeting(request: PageRequest) -> Meeting:
    number = _number(request)
    if request.user.roles_in(number) & CALLERS:
        meeting = request.site.sessions.meeting(number)
        if meeting.online:
            return meeting
    raise NotFound


def _screen(request: PageRequest, kind: str, **data: str) -> Response:
    user = request.user
    bundle = entry_bundle(SCREEN, "call")
    number = str(_number(request))
    owner = owner_of(request.site, user)
    page = screen_page(SCREEN, kind, number, user.language, user.theme, bundle, owner, **data)
    return with_cookies(request.site, user, page)


ROUTES = [
    Route("/call/{meeting}", get_endpoint(room), methods=["GET"]),
    Route("/call/{meeting}/link", get_endpoint(link), methods=["GET"]),
    Route("/join/{meeting}/{link}", get_endpoint(join), methods=["GET"]),
    Route("/join/{meeting}/{link}", post_endpoint(ask_to_join), methods=["POST"]),
]
