"""Names an address by the route that answers it, and says which routes are left alone."""

import re
from functools import cache

from starlette.routing import compile_path

from hub.web.access import precedence
from office.kit.registry import pages as office_pages
from portal.application import pages as portal_pages

# These would reach other machines or folders, start processes, or replace keys and the record.
NOT_SENT = re.compile(
    r"/office/admin/(backups|certificate|connections|models|recovery|restored|settings)"
    r"|/office/rehearsal|/office/(sharing|maps)$"
)
# The hub's own pages, the live screens, and what is no page of ours.
NOT_OPENED = re.compile(
    r"/(manual|help|static|choose|sign-|pair|display|certificate|account|api|call)"
)
PORTAL = "portal:"


@cache
def _table(is_portal: bool) -> list[tuple[re.Pattern[str], str, bool]]:
    pages = sorted(
        portal_pages() if is_portal else office_pages(), key=lambda it: precedence(it.path)
    )
    return [(compile_path(page.path)[0], page.path, bool(page.post)) for page in pages]


@cache
def route_of(address: str, *, is_portal: bool) -> str:
    """Return the route of a path, or "" if it is one of the hub's own."""
    path = address.partition("?")[0]
    found = next((route for pattern, route, _ in _table(is_portal) if pattern.match(path)), "")
    return PORTAL * is_portal + found if found else ""


def post_routes() -> set[str]:
    """Return all routes of the office and the portal that take a POST."""
    return {
        PORTAL * is_portal + route
        for is_portal in (False, True)
        for _, route, takes_post in _table(is_portal)
        if takes_post
    }
