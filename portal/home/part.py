"""The first page."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.feedback.switches import takes_reports
from portal.kit.page import Page
from portal.kit.rendering import show

if TYPE_CHECKING:
    from starlette.responses import Response

    from portal.kit.visit import Visit


def home(visit: Visit) -> Response:
    with visit.office.connect() as connection:
        taking = takes_reports(connection)
    return show(visit, "home/page.html", sitting=visit.portal.heard.sitting, taking=taking)


ROUTES = [Page("/", home, cache=1)]
