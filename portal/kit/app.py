"""The portal's ASGI application."""

import asyncio
from collections.abc import Awaitable, Iterable
from contextlib import suppress

from msgspec.structs import replace
from starlette.requests import ClientDisconnect, Request
from starlette.responses import Response
from starlette.routing import compile_path
from starlette.types import Receive, Scope, Send

from hub.auth.limits import address_key
from hub.errors import NotFound, UserError
from hub.web.security import HEADERS, POLICY, YEAR
from portal.kit.cache import CacheKey, EncodedResponse, encode_response
from portal.kit.handlers import (
    FormBudget,
    HandlerPool,
    build_request,
    handle_post,
    with_client_details,
)
from portal.kit.page import ErrorHandler, Page
from portal.kit.portal import Portal
from portal.kit.preferences import read_preferences
from portal.kit.rendering import error_response
from portal.kit.requests import PortalRequest
from portal.kit.stamps import Stamps
from portal.kit.streams import Streams

SECURITY_HEADERS = HEADERS | {
    "content-security-policy": POLICY.format(socket=""),
    "permissions-policy": "camera=(self), microphone=(), geolocation=(self), payment=(), usb=()",
    "cache-control": "no-store",
}
CORS_HEADERS = {"access-control-allow-origin": "*", "cross-origin-resource-policy": "cross-origin"}
PREFLIGHT_HEADERS = {"access-control-allow-headers": "content-type, x-api-key"}
READ_METHODS = ("GET", "HEAD")
UNKNOWN = "?"  # in place of a stamp that could not be read; it matches none


class PortalApp:
    """Answers from the cache, or routes the request to a page.

    If two paths match, a literal segment beats a placeholder, whatever their order.
    """

    def __init__(
        self, portal: Portal, pages: Iterable[Page], error_page: ErrorHandler | None = None
    ) -> None:
        self._portal = portal
        self._error_page = error_page
        ranked = sorted(pages, key=lambda page: [_rank(part) for part in page.path.split("/")])
        self._pages = [(compile_path(page.path)[0], page) for page in ranked]
        self._read_pool = HandlerPool(threads=4, max_pending=512)
        self._write_pool = HandlerPool(threads=80, max_pending=512)
        self._form_budget = FormBudget()
        self._stamps = Stamps(portal)
        self._renders: dict[tuple[CacheKey, str], asyncio.Task[Response | EncodedResponse]] = {}
        self._headers = dict(SECURITY_HEADERS)
        url = portal.settings.portal_url
        if url.startswith("https:") and not url.startswith("https://localhost"):
            self._headers["strict-transport-security"] = f"max-age={YEAR}"
        self._stream_pages = {page.path: page for page in ranked if page.streams}
        self._stream_pool = HandlerPool(
            threads=1, max_pending=16
        )  # live results must not queue behind pages
        self.streams = Streams(portal.heard, portal.settings.portal_live_pages, self._headers)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        headers = dict(scope["headers"])
        preferences = read_preferences(headers.get(b"cookie", b""), self._portal.settings.language)
        key = CacheKey(scope["path"], scope["query_string"], *preferences)
        wants_stream = scope["method"] == "GET" and headers.get(b"accept") == b"text/event-stream"
        if wants_stream and key.path in self._stream_pages:
            await self._stream(Request(scope, receive), key._replace(query=b""), send)
            return
        cached = await self._from_cache(key) if scope["method"] in READ_METHODS else None
        with suppress(ClientDisconnect):
            response = cached or await self._dispatch(Request(scope, receive), key)
            if isinstance(response, Response):
                await response(scope, receive, send)
                return
            if_none_match = headers.get(b"if-none-match", b"")
            status, response_headers, body = response.negotiate(
                headers.get(b"accept-encoding", b""), if_none_match
            )
            await send(
                {"type": "http.response.start", "status": status, "headers": response_headers}
            )
            await send({"type": "http.response.body", "body": body})

    def close(self) -> None:
        self._read_pool.close()
        self._write_pool.close()
        self._stream_pool.close()
        self._stamps.close()

    async def _from_cache(self, key: CacheKey) -> EncodedResponse | None:
        """Return a cached page, unless the office has changed anything since it was drawn."""
        cached = self._portal.cache.get(key)
        if cached is None or (cached.stamp and cached.stamp != await self._stamps.read()):
            return None
        return cached.response

    async def _stream(self, request: Request, key: CacheKey, send: Send) -> None:
        """Serve a page's updates as server-sent events."""
        page = self._stream_pages[key.path]
        portal_request = replace(build_request(self._portal, request, key), query={}, large=False)
        address = address_key(with_client_details(portal_request, request).address)

        def render() -> Awaitable[Response]:
            assert page.get
            return self._stream_pool.run(page.get, replace(portal_request, now=self._portal.now()))

        try:
            with self.streams.subscribe(
                (page.path, portal_request.language), render, address
            ) as channel:
                await self.streams.serve(channel, request.receive, send)
        except UserError:  # an EventSource shows no error page
            await Response(None, 503, self._headers)(request.scope, request.receive, send)

    async def _dispatch(self, request: Request, key: CacheKey) -> Response | EncodedResponse:
        """Route a request that the cache could not answer to its page's handler."""
        page = self._match(request)
        shared = replace(build_request(self._portal, request, key), refusing=page and page.refusing)
        shared = replace(shared, refusal_page=self._error_page)
        portal_request = with_client_details(shared, request, page.cookies if page else "")
        try:
            if page and page.post and request.method == "POST":
                response = await handle_post(
                    self._write_pool, self._form_budget, page, portal_request, request
                )
                return self._finalize(response, page)
            if page and page.for_apps and request.method == "OPTIONS":
                return self._finalize(Response(headers=PREFLIGHT_HEADERS), page)
            if not (page and page.get and request.method in READ_METHODS):
                return self._finalize(await self._read_pool.run(_not_found, portal_request), page)
            if page.cache:
                return await self._render_once(page, shared, key)
            return self._finalize(await self._read_pool.run(page.get, portal_request), page)
        except UserError as error:
            return self._finalize(error_response(portal_request, error), page)

    def _match(self, request: Request) -> Page | None:
        for pattern, page in self._pages:
            if match := pattern.fullmatch(request.scope["path"]):
                request.scope["path_params"] = match.groupdict()
                return page
        return None

    async def _render_once(
        self, page: Page, request: PortalRequest, key: CacheKey
    ) -> Response | EncodedResponse:
        """Let concurrent requests for a page share one rendering, while the office is the same."""
        stamp = "" if page.fixed else await self._stamps.read() or UNKNOWN
        if (which := (key, stamp)) not in self._renders:
            # The stamp may already count an edition whose hour came while it was read.
            request = replace(request, now=self._portal.now())
            render = asyncio.create_task(self._render_and_cache(page, request, key, stamp))
            render.add_done_callback(lambda _: self._renders.pop(which))
            self._renders[which] = render
        return await asyncio.shield(self._renders[which])

    async def _render_and_cache(
        self, page: Page, request: PortalRequest, key: CacheKey, stamp: str
    ) -> Response | EncodedResponse:
        """Render a page, and cache it if it succeeded and was not invalidated meanwhile."""
        assert page.get
        cache = self._portal.cache
        before = cache.generation
        response = await self._read_pool.run(page.get, request)
        if response.status_code != 200:
            return self._finalize(response, page)
        response.headers.setdefault("cache-control", "no-cache")
        encoded = self._finalize(response, page)
        assert isinstance(encoded, EncodedResponse), "a cached page is answered whole, not streamed"
        if not cache.invalidated_since(key.path, before):
            cache.put(key, encoded, page.cache, stamp)
        return encoded

    def _finalize(self, response: Response, page: Page | None) -> Response | EncodedResponse:
        """Add the default headers, and encode the response unless it is streamed."""
        defaults = self._headers | (CORS_HEADERS if page and page.for_apps else {})
        for name, value in defaults.items():
            response.headers.setdefault(name, value)
        return encode_response(response) if hasattr(response, "body") else response


def _not_found(_: PortalRequest) -> Response:
    raise NotFound


def _rank(segment: str) -> tuple[bool, int]:
    """Return a path segment's sort key: literals first, then `{id}.json`, then `{id}`."""
    return "{" in segment, -len(segment.rpartition("}")[2])
