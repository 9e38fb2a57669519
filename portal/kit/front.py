"""The portal as a web application: the cache first, then the parts' pages."""

from __future__ import annotations

import asyncio
from contextlib import suppress
from typing import TYPE_CHECKING

from msgspec.structs import replace
from starlette.requests import ClientDisconnect, Request
from starlette.responses import Response
from starlette.routing import compile_path

from hub.auth.limits import network
from hub.meeting.base import Refused
from hub.web.security import HEADERS, POLICY, YEAR
from portal.kit.answering import Forms, Lane, personal, posted, visit_of
from portal.kit.cache import Asked, Kept, kept_of
from portal.kit.choices import chosen
from portal.kit.rendering import refused
from portal.kit.streams import Streams

if TYPE_CHECKING:
    from collections.abc import Awaitable, Iterable

    from starlette.types import Receive, Scope, Send

    from portal.kit.page import Page, Refusing
    from portal.kit.portal import Portal
    from portal.kit.visit import Visit

STRICT = HEADERS | {
    "content-security-policy": POLICY.format(socket=""),
    "permissions-policy": "camera=(self), microphone=(), geolocation=(self), payment=(), usb=()",
    "cache-control": "no-store",
}
FOR_APPS = {"access-control-allow-origin": "*", "cross-origin-resource-policy": "cross-origin"}
PREFLIGHT = {"access-control-allow-headers": "content-type, x-api-key"}
READS = ("GET", "HEAD")


class Front:
    """If two paths match, a literal segment beats a placeholder, whatever their order."""

    def __init__(
        self, portal: Portal, pages: Iterable[Page], refusal: Refusing | None = None
    ) -> None:
        self._portal, self._refusal = portal, refusal
        ranked = sorted(pages, key=lambda it: [_rank(part) for part in it.path.split("/")])
        self._pages = [(compile_path(it.path)[0], it) for it in ranked]
        self._reading, self._writing = Lane(4, 512), Lane(80, 512)
        self._forms = Forms()
        self._drawing: dict[Asked, asyncio.Task[Response | Kept]] = {}
        self._strict = dict(STRICT)
        url = portal.settings.portal_url
        if url.startswith("https:") and not url.startswith("https://localhost"):
            self._strict["strict-transport-security"] = f"max-age={YEAR}"
        self._streamed = {it.path: it for it in ranked if it.streams}
        self._streaming = Lane(1, 16)  # a result does not wait behind a crowd's pages
        self.streams = Streams(portal.heard, portal.settings.portal_live_pages, self._strict)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        headers = dict(scope["headers"])
        choice = chosen(headers.get(b"cookie", b""), self._portal.settings.language)
        asked = Asked(scope["path"], scope["query_string"], *choice)
        follows = scope["method"] == "GET" and headers.get(b"accept") == b"text/event-stream"
        if follows and asked.path in self._streamed:
            await self._stream(Request(scope, receive), asked._replace(query=b""), send)
            return
        kept = self._portal.cache.get(asked) if scope["method"] in READS else None
        with suppress(ClientDisconnect):
            found = kept or await self._answer(Request(scope, receive), asked)
            if isinstance(found, Response):
                await found(scope, receive, send)
                return
            has = headers.get(b"if-none-match", b"")
            status, lines, body = found.answer(headers.get(b"accept-encoding", b""), has)
            await send({"type": "http.response.start", "status": status, "headers": lines})
            await send({"type": "http.response.body", "body": body})

    def close(self) -> None:
        self._reading.close()
        self._writing.close()
        self._streaming.close()

    async def _stream(self, request: Request, asked: Asked, send: Send) -> None:
        page = self._streamed[asked.path]
        visit = replace(visit_of(self._portal, request, asked), query={}, large=False)
        address = network(personal(visit, request).address)

        def draw() -> Awaitable[Response]:
            assert page.get
            return self._streaming.run(page.get, replace(visit, now=self._portal.now()))

        try:
            with self.streams.joining((page.path, visit.language), draw, address) as channel:
                await self.streams.serve(channel, request.receive, send)
        except Refused:  # no page is drawn for it, because an EventSource shows none
            await Response(None, 503, self._strict)(request.scope, request.receive, send)

    async def _answer(self, request: Request, asked: Asked) -> Response | Kept:
        page = self._find(request)
        shared = replace(visit_of(self._portal, request, asked), refusing=page and page.refusing)
        shared = replace(shared, refusal_page=self._refusal)
        visit = personal(shared, request)
        try:
            if page and page.post and request.method == "POST":
                answer = await posted(self._writing, self._forms, page, visit, request)
                return self._ready(answer, page)
            if page and page.for_apps and request.method == "OPTIONS":
                return self._ready(Response(headers=PREFLIGHT), page)
            if not (page and page.get and request.method in READS):
                return self._ready(await self._reading.run(_no_page, visit), page)
            if page.cache:
                return await self._once(page, shared, asked)
            return self._ready(await self._reading.run(page.get, visit), page)
        except Refused as refusal:
            return self._ready(refused(visit, refusal), page)

    def _find(self, request: Request) -> Page | None:
        for pattern, page in self._pages:
            if found := pattern.fullmatch(request.scope["path"]):
                request.scope["path_params"] = found.groupdict()
                return page
        return None

    async def _once(self, page: Page, visit: Visit, asked: Asked) -> Response | Kept:
        """All who ask while a page is being drawn wait for that one drawing."""
        if asked not in self._drawing:
            self._drawing[asked] = asyncio.create_task(self._draw(page, visit, asked))
            self._drawing[asked].add_done_callback(lambda _: self._drawing.pop(asked))
        return await asyncio.shield(self._drawing[asked])

    async def _draw(self, page: Page, visit: Visit, asked: Asked) -> Response | Kept:
        assert page.get
        cache = self._portal.cache
        before = cache.forgettings
        answer = await self._reading.run(page.get, visit)
        if answer.status_code != 200:
            return self._ready(answer, page)
        answer.headers.setdefault("cache-control", "no-cache")
        ready = self._ready(answer, page)
        assert isinstance(ready, Kept), "a cached page is answered whole, not streamed"
        if not cache.forgot(asked.path, before):
            cache.put(asked, ready, page.cache)
        return ready

    def _ready(self, answer: Response, page: Page | None) -> Response | Kept:
        for name, value in (self._strict | (FOR_APPS if page and page.for_apps else {})).items():
            answer.headers.setdefault(name, value)
        return kept_of(answer) if hasattr(answer, "body") else answer


def _no_page(_: Visit) -> Response:
    raise Refused("doors.no_page")


def _rank(segment: str) -> tuple[bool, int]:
    """`{id}.json` comes before `{id}`."""
    return "{" in segment, -len(segment.rpartition("}")[2])
