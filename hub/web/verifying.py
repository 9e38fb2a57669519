"""The pages on which anybody recounts a verifiable vote, or checks a spoiled ballot."""

from importlib.resources import files

from starlette.responses import Response
from starlette.routing import Mount, Route

from hub.web.asking import Ask, shown
from hub.web.bundle import BundleFiles, folder_of, screen_page
from hub.web.download import download
from hub.web.rendering import dressed

PACKAGE = "hub"
PROGRAM = "verify.mjs"


def bundle_route() -> Mount:
    return Mount(f"/static/{PACKAGE}", BundleFiles(directory=folder_of(PACKAGE), check_dir=False))


def program(ask: Ask) -> Response:
    return download(ask, (files("hub.verifiable") / PROGRAM).read_bytes(), PROGRAM)


def _route(kind: str) -> Route:
    def page(ask: Ask) -> Response:
        here = ask.here
        return dressed(ask.site, here, screen_page(PACKAGE, kind, "", here.language, here.theme))

    return Route(f"/{kind}", shown(page))


ROUTES = [_route("verify"), _route("check"), Route(f"/{PROGRAM}", shown(program))]
