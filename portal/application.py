"""Build the portal's application from the routes of its parts, which are its subpackages."""

from importlib import import_module

from portal.council.errors import render_error_page
from portal.kit.app import PortalApp
from portal.kit.page import Page
from portal.kit.portal import Portal
from portal.kit.preferences import set_preferences
from portal.kit.staticfiles import serve_static
from portal.parts import PARTS


def pages() -> list[Page]:
    """Return all routes of the portal. Raise ValueError if two have the same path."""
    all_pages = [
        Page("/choose", set_preferences),
        Page("/static/{part}/{file:path}", serve_static, cache=3600, fixed=True),
    ]
    for part in PARTS:
        all_pages += import_module(f"{part}.part").ROUTES
    if len({page.path for page in all_pages}) < len(all_pages):
        raise ValueError("two pages of the portal have one path")
    return all_pages


def application(portal: Portal) -> PortalApp:
    return PortalApp(portal, pages(), render_error_page)
