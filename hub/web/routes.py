"""The routes of the hub's own pages and their static files."""

from starlette.routing import BaseRoute, Mount, Route

from hub.web import (
    account,
    boxes,
    card,
    certificate,
    change_person,
    credentials,
    desks,
    enrolment,
    links,
    manual,
    meetings,
    pairing,
    sign_in,
    verifier,
)
from hub.web.rendering import STATIC, STYLE
from hub.web.static_files import CachedFiles

PAGES: list[Route] = [
    *sign_in.ROUTES,
    *change_person.ROUTES,
    *links.ROUTES,
    *pairing.ROUTES,
    *account.ROUTES,
    *credentials.ROUTES,
    *desks.ROUTES,
    *enrolment.ROUTES,
    *meetings.ROUTES,
    *certificate.ROUTES,
    *card.ROUTES,
    *boxes.ROUTES,
    *verifier.ROUTES,
    *manual.ROUTES,
]


def base_routes() -> list[BaseRoute]:
    """Return the routes. They need `app.state.site` and the middleware from `build_middleware`."""
    files = (
        Mount("/static/doors", BaseStaticFiles()),
        manual.picture_route(),
        verifier.bundle_route(),
    )
    return [*files, *PAGES]


class BaseStaticFiles(CachedFiles):
    """Serves these pages' styles and scripts, and the design tokens shared with the screens."""

    def __init__(self) -> None:
        super().__init__(directory=STATIC)
        self.all_directories = [STATIC, STYLE]
