"""Endpoints of the live screens' pages. The guard has already checked access."""

from collections.abc import Callable

from starlette.responses import Response

from hub.auth import desks
from hub.errors import UserError
from hub.meeting.base import HALL
from hub.web.access import SCREENS, session_number
from hub.web.bundle import screen_page
from hub.web.desks import first_council_session, home_path
from hub.web.page_owner import owner_of
from hub.web.rendering import with_cookies
from hub.web.requests import Endpoint, PageRequest, get_endpoint
from hub.web.sessions import SessionLoading

DEMO_START = "/demo"  # only `nghitruong demo` serves it


def _user_theme(request: PageRequest) -> str:
    return request.user.theme


def _default_room(_: PageRequest) -> str:
    return ""


def _default_session(request: PageRequest, kind: str) -> int | None:
    """A desk that names no meeting is the council's, even if a body meets sooner."""
    council = first_council_session(request, SCREENS[kind]) if kind == "desk" else None
    return council or request.user.first_session(SCREENS[kind])


def _preload(request: PageRequest, number: int) -> None:
    """Load a past session now, so that the screen's socket does not have to wait for it."""
    try:
        request.site.sessions.meeting(number)
    except SessionLoading:
        raise
    except UserError:
        return  # the screen gets the reason over its socket


def screen_endpoint(
    folder: str,
    kind: str,
    theme: Callable[[PageRequest], str] = _user_theme,
    room: Callable[[PageRequest], str] = _default_room,
) -> Endpoint:
    """Return the endpoint of a live screen's page. `?session=` overrides the user's next one."""

    def handler(request: PageRequest) -> Response:
        if (
            kind == "desk"
            and not request.query
            and (home := home_path(request)).startswith("/desk?")
        ):
            return request.redirect(home)  # the hall's desk would refuse a group's leader
        session = request.query.get("session", "")
        number = session if session.isdecimal() else ""
        chosen = session_number(number) if number else _default_session(request, kind)
        if chosen and chosen not in request.user.hidden_meetings():
            _preload(request, chosen)
        if (
            chosen in request.user.roles_by_session()
            and not request.user.roles_in(chosen) & SCREENS[kind]
        ):
            return request.render("refused.html", 403, refusal=UserError("doors.not_in_session"))
        if kind == "desk" and chosen and request.query.get("room", HALL) == HALL:
            desks.record_opened(request.site.auth, request.session, chosen)
        served = str(chosen or "")
        appearance = request.user.language, theme(request)
        page = screen_page(
            folder,
            kind,
            number,
            *appearance,
            owner=None if kind == "hall" else owner_of(request.site, request.user),
            served=served,
            room=room(request),
            origin=request.origin,
            start=DEMO_START if DEMO_START in request.site.pages.rules else "",
            enrols="yes"
            if kind == "desk" and request.site.auth.settings.has_security_level
            else "",
        )
        return with_cookies(request.site, request.user, page)

    return get_endpoint(handler)
