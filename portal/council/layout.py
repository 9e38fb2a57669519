"""Render a page with the council's header and footer."""

from functools import partial
from typing import NamedTuple
from weakref import WeakKeyDictionary

from starlette.responses import Response

from office.casework.feedback.switches import takes_reports
from office.kit.formats import format_weekday as weekday
from office.kit.tabular.cells import format_value
from office.papers.exchange.public import has_commune_portals
from office.public.publishing.look.public import Look, look_of
from office.public.publishing.sessions.public import word_result
from portal.kit.modules import link_on
from portal.kit.portal import Portal
from portal.kit.rendering import render
from portal.kit.requests import PortalRequest

COMMUNES = "/communes"
MENU = {
    "/news": "council.news",
    "/sessions": "council.sessions",
    "/resolutions": "council.resolutions",
    "/drafts": "council.drafts",
    "/promises": "council.promises",
    "/look-up": "council.look_up",
    "/delegates": "council.delegates",
    COMMUNES: "communes.menu",
}
FOOTER = MENU | {
    "/schedule": "calendars.weekly",
    "/pages": "council.about",
    "/data": "council.data",
    "/contact": "council.tell",
}
PERSONAL = {
    "/sent": "council.sent",
    "/subscribe": "council.subscribe",
    "/privacy": "council.privacy",
}
SMALL_MENU = ("/news", "/sessions", "/resolutions", "/look-up")  # the footer keeps the others


class LayoutState(NamedTuple):
    look: Look
    accepts_reports: bool
    has_communes: bool


# For error pages, which cannot always query the database.
last_layout_state: WeakKeyDictionary[Portal, LayoutState] = WeakKeyDictionary()


def render_page(
    request: PortalRequest, /, template: str, status: int = 200, **values: object
) -> Response:
    """Render a template with the council's header and footer.

    Besides the values of `render`, the template gets `look`, `frame` (titles and menus), and the
    formatters `written` (a value), `weekday` and `word_result` (a vote's result).
    """
    state = last_layout_state[request.portal] = LayoutState(
        look_of(request.db), takes_reports(request.db), has_commune_portals(request.db)
    )
    return render_in_layout(request, template, status, state, values)


def render_in_layout(
    request: PortalRequest,
    template: str,
    status: int,
    state: LayoutState,
    values: dict[str, object],
) -> Response:
    """Render a page with a header and footer from `state`, without a query."""
    look, accepts_reports, has_communes = state
    contents = {
        path: label
        for path, label in FOOTER.items()
        if link_on(path) and (has_communes or path != COMMUNES)
    }
    english = request.language == "en"
    frame = {
        "title": (english and look.title_en) or look.title or request.t("council.title"),
        "name": (english and look.name_en) or look.name or request.portal.heard.sitting.council,
        "contents": contents,
        "personal": {path: label for path, label in PERSONAL.items() if link_on(path)},
        "menu": [path for path in (SMALL_MENU if look.small else MENU) if path in contents],
        "taking": accepts_reports and link_on("/feedback"),
    }
    format_weekday = partial(weekday, request.language, this_year=request.today.year)
    shared = {"look": look, "frame": frame, "written": format_value, "weekday": format_weekday}
    shared["word_result"] = partial(word_result, request.language)
    return render(request, template, status, **shared | values)
