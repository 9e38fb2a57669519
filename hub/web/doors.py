"""All pages of the doors, to be hung into the application."""

from starlette.routing import BaseRoute, Mount, Route
from starlette.staticfiles import StaticFiles

from hub.web import (
    account,
    boxes,
    card,
    certificate,
    desks,
    links,
    manual,
    pairing,
    sign_in,
    verifying,
)
from hub.web.rendering import STATIC, STYLE

PAGES: list[Route] = [
    *sign_in.ROUTES,
    *links.ROUTES,
    *pairing.ROUTES,
    *account.ROUTES,
    *desks.ROUTES,
    *certificate.ROUTES,
    *card.ROUTES,
    *boxes.ROUTES,
    *verifying.ROUTES,
    *manual.ROUTES,
]


def doors_routes() -> list[BaseRoute]:
    """Return the routes; they need `app.state.site`, and `guard.protection` before them."""
    files = Mount("/static/doors", DoorFiles()), manual.picture_route(), verifying.bundle_route()
    return [*files, *PAGES]


class DoorFiles(StaticFiles):
    """Style and script of the doors' pages, and the screens' tokens they share."""

    def __init__(self) -> None:
        super().__init__(directory=STATIC)
        self.all_directories = [STATIC, STYLE]
