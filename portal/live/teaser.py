"""The band on the first page while the council sits. It holds that page's h1."""

from __future__ import annotations

from typing import TYPE_CHECKING

from portal.broadcast.player import mode_of
from portal.live.regions import BAND, regions
from portal.live.showing import shown_to

if TYPE_CHECKING:
    from portal.kit.visit import Visit


def teaser(visit: Visit) -> dict[str, object]:
    shown = shown_to(visit)
    if not shown.under_way:
        return {}
    plays = bool(shown.business and mode_of(visit))
    return {"regions": regions(visit, shown, BAND), "drawn": shown.hour(visit.now), "plays": plays}
