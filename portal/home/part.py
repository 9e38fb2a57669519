"""The first page: a teaser of each part, around what citizens ask most."""

from __future__ import annotations

from typing import TYPE_CHECKING

from portal.council.frame import show_page
from portal.kit.page import Page
from portal.parts import offered

if TYPE_CHECKING:
    from starlette.responses import Response

    from portal.kit.visit import Visit


def home(visit: Visit) -> Response:
    teasers = {part: module.teaser(visit) for part, module in offered("teaser").items()}
    return show_page(visit, "home/page.html", teasers=teasers)


ROUTES = [Page("/", home, cache=1)]
