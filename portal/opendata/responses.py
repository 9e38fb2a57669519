"""Serves a small file from the cache of pages, to programs on any site."""

from starlette.responses import Response

from portal.kit.page import Page
from portal.kit.requests import PortalRequest
from portal.opendata.datasets import Write
from portal.opendata.formats import answer
from portal.opendata.published import open_public_data

FRESH = 10  # seconds


def data_page(path: str, write: Write) -> Page:
    """Return a cached page that serves what `write` returns, to programs on any site."""

    def get(request: PortalRequest) -> Response:
        with open_public_data(request) as public:
            return answer(path, write(public))

    return Page(path, get, cache=FRESH, for_apps=True)
