"""The next meetings with delegates, for the home page."""

from __future__ import annotations

from typing import TYPE_CHECKING

from portal.delegates.meetings import coming

if TYPE_CHECKING:
    from portal.kit.visit import Visit

SHOWN = 4


def teaser(visit: Visit) -> dict[str, object]:
    meetings = coming(visit)
    return {"meetings": meetings[:SHOWN], "total": len(meetings)} if meetings else {}
