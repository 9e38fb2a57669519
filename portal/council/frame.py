"""Shows a page between the council's header and footer."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING
from weakref import WeakKeyDictionary

from office.feedback.switches import takes_reports
from office.kit.tables.cells import written
from office.kit.written import weekday
from office.publishing.look.public import look_of
from portal.kit.rendering import show

if TYPE_CHECKING:
    from starlette.responses import Response

    from office.publishing.look.public import Look
    from portal.kit.portal import Portal
    from portal.kit.visit import Visit

MENU = {
    "/sessions": "council.sessions",
    "/resolutions": "council.resolutions",
    "/promises": "council.promises",
    "/look-up": "council.look_up",
    "/delegates": "council.delegates",
    "/data": "council.data",
}
SMALL_MENU = ("/sessions", "/resolutions", "/look-up")  # the footer keeps the others
last_read: WeakKeyDictionary[Portal, tuple[Look, bool]] = WeakKeyDictionary()


def show_page(visit: Visit, template: str, status: int = 200, **values: object) -> Response:
    """As `show`; the template also has `look`, `written(day)` and `weekday(day)`."""
    with visit.office.connect() as connection:
        known = last_read[visit.portal] = look_of(connection), takes_reports(connection)
    return show_framed(visit, template, status, known, values)


def show_framed(
    visit: Visit, template: str, status: int, known: tuple[Look, bool], values: dict[str, object]
) -> Response:
    look, taking = known
    english = visit.language == "en"
    frame = {
        "title": (english and look.title_en) or look.title or visit.t("council.title"),
        "name": (english and look.name_en) or look.name or visit.portal.heard.sitting.council,
        "contents": MENU,
        "menu": SMALL_MENU if look.small else MENU,
        "taking": taking,
    }
    spoken = partial(weekday, visit.language, this_year=visit.today.year)
    shared = {"look": look, "frame": frame, "written": written, "weekday": spoken}
    return show(visit, template, status, **shared | values)
