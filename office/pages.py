"""Turns the pages that slices register into routes and into rows of the guard's table."""

from __future__ import annotations

from functools import cache
from typing import TYPE_CHECKING

from starlette.exceptions import HTTPException
from starlette.routing import Mount, Route, WebSocketRoute
from starlette.staticfiles import StaticFiles

from hub.web.asking import posted, shown
from hub.web.pages import ANYBODY, PageTable, precedence
from office.kit.registry import pages
from office.kit.rendering import STATIC

if TYPE_CHECKING:
    from collections.abc import Iterable

    from starlette.requests import Request
    from starlette.responses import Response
    from starlette.routing import BaseRoute

    from office.kit.slice import Page


@cache
def page_table(*public: str) -> PageTable:
    """Return the guard's table with the office's pages, and `public` ones that need no role."""
    own = ((page.path, page.allowed, page.doors) for page in pages())
    return PageTable([*own, *((path, ANYBODY, ()) for path in public)])


def upload_paths() -> tuple[str, ...]:
    """Return the pages whose forms may be as large as an upload."""
    return tuple(page.path for page in pages() if page.file)


def office_routes() -> list[BaseRoute]:
    """Return the routes; they need `app.state.site`, and `guard.protection` before them."""
    return list(_routes())


@cache  # each path is a pattern to compile, and there are more of them than `re` keeps
def _routes() -> tuple[BaseRoute, ...]:
    sockets = [WebSocketRoute(page.path, page.socket) for page in pages() if page.socket]
    return (Mount("/static/office", StaticFiles(directory=STATIC)), *routes_of(pages()), *sockets)


def routes_of(some: Iterable[Page]) -> list[Route]:
    """Return routes in the guard's order, so that the page that runs is the one it judged."""
    return [_route(page) for page in sorted(some, key=lambda page: precedence(page.path))]


def _route(page: Page) -> Route:
    endpoints = dict(page.raw)
    if page.get:
        endpoints["GET"] = endpoints["HEAD"] = shown(page.get)
    if page.post:
        endpoints["POST"] = posted(page.post, page.fields, file=page.file)

    async def answer(request: Request) -> Response:
        # Left to itself the router would go on to another page that fits, with other rights.
        if request.method not in endpoints:
            raise HTTPException(405, headers={"allow": ", ".join(endpoints)})
        return await endpoints[request.method](request)

    return Route(page.path, answer, methods=["GET", "POST", *page.raw])
