"""Serves a small file from the cache of pages, to programs on any site."""

from __future__ import annotations

from typing import TYPE_CHECKING

from portal.kit.page import Page
from portal.opendata.formats import answer
from portal.opendata.published import published

if TYPE_CHECKING:
    from starlette.responses import Response

    from portal.kit.visit import Visit
    from portal.opendata.datasets import Write

FRESH = 10  # seconds


def served(path: str, write: Write) -> Page:
    def get(visit: Visit) -> Response:
        with published(visit) as public:
            return answer(path, write(public))

    return Page(path, get, cache=FRESH, for_apps=True)
