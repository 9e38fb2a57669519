"""Leads from the calculator's former addresses to the rules page."""

from urllib.parse import urlencode

from starlette.responses import Response

from hub.web.requests import PageRequest
from office.kit.roles import OFFICE_AND_DESK
from office.kit.sessions import next_session
from office.session.access import get_session
from office.session.settings.scopes import COUNCIL_PATH


def for_next_session(request: PageRequest) -> Response:
    """Redirect to the calculator of the user's next session, or else to the council's."""
    number = next_session(request)
    if (
        number is None
        or number in request.site.sessions.schedule().private
        or not request.user.roles_in(number) & OFFICE_AND_DESK
    ):
        return _redirect(request, COUNCIL_PATH)
    return _redirect(request, f"/office/sessions/{number}/settings")


def for_session(request: PageRequest) -> Response:
    return _redirect(request, f"{get_session(request).path}/settings")


def _redirect(request: PageRequest, page: str) -> Response:
    return request.redirect(f"{page}?{urlencode({**request.query, 'votes': 1})}#votes")
