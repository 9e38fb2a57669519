"""The page on which anybody follows the sitting; it holds no word of it, the public feed does."""

from __future__ import annotations

from typing import TYPE_CHECKING

from starlette.responses import FileResponse
from starlette.routing import Mount, Route

from hub.web.bundle import BundleFiles, folder_of, screen_page
from hub.web.rendering import STATIC

if TYPE_CHECKING:
    from starlette.requests import Request
    from starlette.responses import Response
    from starlette.routing import BaseRoute

    from hub.settings import Settings


def public_routes(settings: Settings) -> list[BaseRoute]:
    """Return the page and its files; nothing unless the council has switched it on."""
    if not settings.public_page:
        return []

    def page(_: Request) -> Response:
        return screen_page("portal", "public", "", settings.language, "")

    return [
        Route("/", page),
        Route("/static/doors/icon.svg", lambda _: FileResponse(STATIC / "icon.svg")),
        Mount("/static/portal", BundleFiles(directory=folder_of("portal"))),
    ]
