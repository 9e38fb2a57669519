"""The page of a tablet, which a remote participant shares, and what makes it an installable app."""

import json
from pathlib import Path

from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from delegate_ui import call_pages
from hub.catalogue import text
from hub.web.bundle import bundle_dir, entry_bundle, load_bundle, screen_page
from hub.web.rendering import static_url
from hub.web.screen import screen_endpoint

SCREEN = "delegate_ui"
OFFLINE = "/tablet-offline"
WORKER = Path(__file__).parent / "static" / "worker.js"
LACQUER = "#2b1512"


def _built(*patterns: str) -> list[str]:
    return sorted(file.name for pattern in patterns for file in bundle_dir(SCREEN).glob(pattern))


def _language(request: Request) -> str:
    return str(request.app.state.site.auth.settings.language)


def offline(request: Request) -> Response:
    """The page that stands in while the hub is away: the same for all, and no live screen."""
    bundle = entry_bundle(SCREEN, "offline")
    return screen_page(SCREEN, "tablet", "", _language(request), "", bundle=bundle)


def worker(_: Request) -> Response:
    """The service worker. It names the build, so browsers replace it after an upgrade."""
    files = _built("offline-*.js", "offline-*.css", "reflow-*.js", "*.woff2")
    payload = {
        "build": load_bundle(SCREEN).build,
        "page": OFFLINE,
        "files": [f"/static/{SCREEN}/{name}" for name in files],
    }
    script = f"const OFFLINE = {json.dumps(payload)};\n{WORKER.read_text(encoding='utf-8')}"
    return Response(script, media_type="text/javascript")


def manifest(request: Request) -> Response:
    """Its scope is the whole site, so that signing in stays inside the app."""
    icons = [
        {
            "src": static_url(f"icon-{size}.png"),
            "sizes": f"{size}x{size}",
            "purpose": "any maskable",
        }
        for size in (192, 512)
    ]
    app = {"name": text(_language(request), "words.product"), "icons": icons}
    places = {"id": "/tablet", "start_url": "/tablet", "scope": "/"}
    look = {"display": "standalone", "background_color": LACQUER, "theme_color": LACQUER}
    return JSONResponse(app | places | look, media_type="application/manifest+json")


ROUTES = [
    Route("/tablet", screen_endpoint(SCREEN, "tablet")),
    Route(OFFLINE, offline),
    Route("/tablet-worker.js", worker),
    Route("/tablet.webmanifest", manifest),
    *call_pages.ROUTES,
]
