"""The page on which a citizen finds their commune's portal."""

from starlette.responses import Response

from hub.errors import NotFound
from hub.meeting.sitting.names import fold
from office.administration.profile.rules import parse_name
from office.papers.exchange.public import commune_portals
from portal.council.layout import COMMUNES, render_page
from portal.kit.page import Page
from portal.kit.requests import PortalRequest
from portal.kit.spelling import matches_name

LONGEST_QUERY = 100


def page(request: PortalRequest) -> Response:
    portals = commune_portals(request.db)
    if not portals:
        raise NotFound
    typed = request.query.get("q", "").strip()[:LONGEST_QUERY]
    found = [portal for portal in portals if not typed or _matches(typed, portal.name)]
    return render_page(request, "communes/page.html", found=found, total=len(portals), typed=typed)


def _matches(typed: str, name: str) -> bool:
    """Return whether the typed text finds a commune's name.

    It may also be written as "HĐND xã Lộc Khê", "p. Lộc Khê" or "lockhe".
    """
    _, place = parse_name(typed)
    joined = fold(place).replace(" ", "")
    if matches_name(typed, name) or matches_name(place, name):
        return True
    return fold(parse_name(name)[1]).replace(" ", "").startswith(joined)


ROUTES = [Page(COMMUNES, page, cache=10)]
