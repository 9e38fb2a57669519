"""The live page, and what it and the band are updated from."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from starlette.responses import JSONResponse, Response

from portal.broadcast.player import mode_of
from portal.council.frame import show_page
from portal.kit.page import Page
from portal.live.regions import BAND, PAGE, regions
from portal.live.showing import shown_to

if TYPE_CHECKING:
    from portal.kit.visit import Visit


def live(visit: Visit) -> Response:
    shown = shown_to(visit)
    it = {"regions": regions(visit, shown, PAGE), "drawn": shown.hour(visit.now)}
    return show_page(visit, "live/page.html", it=it, mode=mode_of(visit), sits=bool(shown.business))


def updates(names: tuple[str, ...], visit: Visit) -> Response:
    return JSONResponse(regions(visit, shown_to(visit), names))


ROUTES = [
    Page("/live", live, cache=1),
    Page("/live/page.json", partial(updates, PAGE), cache=1, streams=True),
    Page("/live/band.json", partial(updates, BAND), cache=1, streams=True),
]
