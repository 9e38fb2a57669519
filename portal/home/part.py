"""The home page. Each part of the portal that has a `teaser.py` adds a short section to it."""

from starlette.responses import Response

from portal.council.layout import render_page
from portal.kit.page import Page
from portal.kit.requests import PortalRequest
from portal.parts import part_modules


def home(request: PortalRequest) -> Response:
    teasers = {part: module.teaser(request) for part, module in part_modules("teaser").items()}
    return render_page(request, "home/page.html", teasers=teasers)


ROUTES = [Page("/", home, cache=1)]
