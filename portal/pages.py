"""Routes for the public live screen, a static page that reads the public feed."""

from starlette.requests import Request
from starlette.responses import FileResponse, Response
from starlette.routing import BaseRoute, Mount, Route

from hub.settings import Settings
from hub.web.bundle import BundleFiles, bundle_dir, screen_page
from hub.web.rendering import STATIC


def public_routes(settings: Settings) -> list[BaseRoute]:
    """Return the routes of the page and its files, or none if `public_page` is off."""
    if not settings.public_page:
        return []

    def page(_: Request) -> Response:
        return screen_page("portal", "public", "", settings.language, "")

    return [
        Route("/", page),
        Route("/static/doors/icon.svg", lambda _: FileResponse(STATIC / "icon.svg")),
        Mount("/static/portal", BundleFiles(directory=bundle_dir("portal"))),
    ]
