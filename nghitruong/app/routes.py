"""The routes of all pages. Importing them is slow, so the hub first serves its screens."""

from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import BaseRoute, Match, Mount, Route
from starlette.types import Receive, Scope, Send

import chair_console.pages
import delegate_ui.pages
import office.routes
import room_display.pages
from hub.web.access import AccessTable
from hub.web.bundle import BundleFiles, bundle_dir
from hub.web.routes import base_routes
from nghitruong.app.application import Application
from nghitruong.app.metrics import MetricsEndpoint
from nghitruong.app.monitor_views import monitor_routes

SCREENS = ("chair_console", "delegate_ui", "room_display")


class OfficePages(BaseRoute):
    """Finds an office page by its access rule, so that the router need not try hundreds."""

    def __init__(self, table: AccessTable) -> None:
        self._table = table
        routes = office.routes.office_routes()
        self._routes = {route.path: route for route in routes if isinstance(route, Route)}

    def matches(self, scope: Scope) -> tuple[Match, Scope]:
        rule = self._table.rule_for(scope["path"])
        if rule is None or rule.path not in self._routes:
            return Match.NONE, {}
        route = self._routes[rule.path]
        match, child_scope = route.matches(scope)
        return match, {**child_scope, "office_route": route}

    async def handle(self, scope: Scope, receive: Receive, send: Send) -> None:
        await scope["office_route"].handle(scope, receive, send)


def page_routes(app: Application) -> list[BaseRoute]:
    bundles = [
        Mount(f"/static/{name}", BundleFiles(directory=bundle_dir(name))) for name in SCREENS
    ]
    return [
        OfficePages(app.site.pages),
        Route("/readyz", readyz),
        *bundles,
        *chair_console.pages.ROUTES,
        *delegate_ui.pages.ROUTES,
        *room_display.pages.ROUTES,
        *(route for route in office.routes.office_routes() if not isinstance(route, Route)),
        *MetricsEndpoint(app).routes(),
        *monitor_routes(app),
        *base_routes(),
        *app.demo_routes,
    ]


async def readyz(request: Request) -> Response:
    """Report to a load balancer whether this hub can record commands.

    All hubs share the file store and a vote needs none, so its failure is a 503 only on request.
    """
    app: Application = request.app.state.application
    ready = app.is_ready()
    files = app.file_store.available
    passes = ready and (files or "files" not in request.query_params)
    return JSONResponse({"ready": ready, "files": files}, status_code=200 if passes else 503)
