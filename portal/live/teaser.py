"""The live section (the band) on the home page while the council sits. It has the page's h1."""

from portal.broadcast.player import mode_of
from portal.kit.requests import PortalRequest
from portal.live.public_state import get_live_view, takes_questions
from portal.live.regions import BAND, regions


def teaser(request: PortalRequest) -> dict[str, object]:
    shown = get_live_view(request)
    if not shown.under_way:
        return {}
    plays = bool(shown.business and mode_of(request))
    return {
        "regions": regions(request, shown, BAND),
        "drawn": shown.hour(request.now),
        "plays": plays,
        "asks": takes_questions(request),
    }
