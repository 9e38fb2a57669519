"""The live page of the sitting, and the updates for it and for the band on the home page."""

from functools import partial

from starlette.responses import JSONResponse, Response

from portal.broadcast.player import mode_of
from portal.council.layout import render_page
from portal.kit.page import Page
from portal.kit.requests import PortalRequest
from portal.live.public_state import get_live_view, takes_questions
from portal.live.regions import BAND, PAGE, regions


def live(request: PortalRequest) -> Response:
    shown = get_live_view(request)
    values = {
        "regions": regions(request, shown, PAGE),
        "drawn": shown.hour(request.now),
        "asks": takes_questions(request),
    }
    return render_page(
        request, "live/page.html", it=values, mode=mode_of(request), sits=bool(shown.business)
    )


def updates(names: tuple[str, ...], request: PortalRequest) -> Response:
    """Return the current HTML of these regions as JSON, by their elements' ids."""
    return JSONResponse(regions(request, get_live_view(request), names))


ROUTES = [
    Page("/live", live, cache=1),
    Page("/live/page.json", partial(updates, PAGE), cache=1, streams=True),
    Page("/live/band.json", partial(updates, BAND), cache=1, streams=True),
]
