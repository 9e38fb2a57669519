"""The page on which whoever is at a meeting's desk enrols a participant's device."""

from starlette.responses import Response
from starlette.routing import Route

from hub.auth import accounts, desks, devices
from hub.auth.exemptions import is_held_today
from hub.errors import UserError
from hub.web.access import SCREENS, session_number
from hub.web.requests import PageRequest, get_endpoint, post_endpoint

PATH = "/desk/enrol"


def index(request: PageRequest) -> Response:
    return _render(request, _meeting_number(request))


def submit(request: PageRequest) -> Response:
    auth, number = request.site.auth, _meeting_number(request)
    try:
        device = desks.find_by_short_id(auth, request.form.get("device_mark", ""))
        owner = _participant(request, number)
    except UserError as error:
        return _render(request, number, error=error)
    devices.bind(auth, device, owner.person, request.acting_user, request.now, enrolled=True)
    return _render(request, number, enrolled=owner.name)


def _meeting_number(request: PageRequest) -> int:
    """Return the meeting in the query, if the user has its desk and it is held today."""
    site, number = request.site, session_number(request.query.get("session", ""))
    if not request.user.roles_in(number) & SCREENS["desk"]:
        raise UserError("doors.not_allowed")
    is_today = is_held_today(site.auth.engine, site.sessions.schedule(), number, request.now)
    if not (is_today and site.auth.settings.has_security_level):
        raise UserError("doors.enrol_in_office")
    return number


def _participant(request: PageRequest, number: int) -> accounts.Account:
    """Return the form's person. One who is not on the meeting's list looks like nobody."""
    owner = accounts.find_by_identifier(request.site.auth, request.form.get("owner", ""))
    if not request.site.sessions.schedule().roles_in(owner.person, number):
        raise UserError("doors.nobody")
    return owner


def _render(
    request: PageRequest, number: int, error: UserError | None = None, enrolled: str = ""
) -> Response:
    return request.render(
        "enrol.html",
        400 if error else 200,
        refusal=error,
        action=f"{PATH}?session={number}",
        form=request.form if error else {},
        enrolled=enrolled,
    )


ROUTES = [
    Route(PATH, get_endpoint(index), methods=["GET"]),
    Route(PATH, post_endpoint(submit), methods=["POST"]),
]
