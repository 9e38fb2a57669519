"""Reads a request, runs its handler in a thread, and puts failures into words."""

from __future__ import annotations

import asyncio
import logging
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from typing import TYPE_CHECKING
from urllib.parse import quote

from msgspec.structs import replace
from python_multipart.exceptions import FormParserError
from sqlalchemy.exc import InterfaceError, OperationalError
from sqlalchemy.exc import TimeoutError as PoolTimeout
from starlette.exceptions import HTTPException
from starlette.formparsers import MultiPartException

from hub.meeting.base import Refused
from hub.web.asking import filled_in
from hub.web.security import counted
from portal.kit.rendering import refused
from portal.kit.visit import Visit

if TYPE_CHECKING:
    from collections.abc import Iterator

    from starlette.requests import Request
    from starlette.responses import Response

    from portal.kit.cache import Asked
    from portal.kit.page import Handler, Page
    from portal.kit.portal import Portal

log = logging.getLogger(__name__)
FIELDS, FILES = 60, 8
A_PLACE = 1 << 18  # bytes of a form that count as one more in the queue
PHOTOS_BYTES = 24 << 20  # three photos that no script has shrunk


class Lane:
    """Threads with a bounded queue. Readers and writers have one each, so neither starves."""

    def __init__(self, threads: int, most: int) -> None:
        self._pool = ThreadPoolExecutor(threads, "portal")
        self._free = most

    @contextmanager
    def room(self, needed: int = 1) -> Iterator[None]:
        if needed > self._free:
            raise Refused("kit.busy")
        self._free -= needed
        try:
            yield
        finally:
            self._free += needed

    async def run(self, handler: Handler, visit: Visit) -> Response:
        with self.room():
            loop = asyncio.get_running_loop()
            return await loop.run_in_executor(self._pool, _answer, handler, visit)

    def close(self) -> None:
        self._pool.shutdown(wait=False, cancel_futures=True)


def visit_of(portal: Portal, request: Request, asked: Asked) -> Visit:
    """Return what a request says that is no one person's. PostgreSQL refuses NUL."""
    query = asked.query.decode("latin-1")
    return Visit(
        portal=portal,
        now=portal.now(),
        language=asked.language,
        large=asked.large,
        url=quote(asked.path) + (query and f"?{query}"),
        path={name: str(it).replace("\0", "") for name, it in request.path_params.items()},
        query={name: it.replace("\0", "") for name, it in request.query_params.items()},
    )


def personal(visit: Visit, request: Request) -> Visit:
    headers = {name: value for name, value in request.headers.items() if name != "cookie"}
    return replace(visit, headers=headers, address=request.client.host if request.client else "")


async def posted(lane: Lane, page: Page, visit: Visit, request: Request) -> Response:
    """A form waits in memory, so it takes room in the lane by its size."""
    assert page.post
    if not (page.for_apps or _is_ours(visit)):
        raise Refused("kit.other_site")
    most = PHOTOS_BYTES if page.photos else visit.settings.body_limit
    declared = visit.headers.get("content-length", "")
    if declared.isdecimal() and int(declared) > most:
        raise Refused("kit.too_large", megabytes=PHOTOS_BYTES >> 20)
    bounded = type(request)(request.scope, counted(request.receive, most))
    try:
        async with bounded.form(max_files=FILES * page.photos, max_fields=FIELDS) as sent:
            sizes = (len(it) if isinstance(it, str) else it.size for _, it in sent.multi_items())
            with lane.room(sum(filter(None, sizes)) // A_PLACE):
                return await lane.run(page.post, replace(visit, **await filled_in(sent)))
    except HTTPException:
        raise Refused("kit.too_large", megabytes=PHOTOS_BYTES >> 20) from None
    except (MultiPartException, FormParserError):
        raise Refused("kit.unreadable") from None


def _is_ours(visit: Visit) -> bool:
    """Another site must not send reports from its visitors' addresses."""
    origin = visit.headers.get("origin")
    if origin is None or origin == visit.settings.portal_url:
        return True
    return origin.partition("://")[2] == visit.headers.get("host")


def _answer(handler: Handler, visit: Visit) -> Response:
    try:
        return handler(visit)
    except Refused as refusal:
        return refused(visit, refusal)
    except (OperationalError, InterfaceError, PoolTimeout) as failure:
        log.warning("the office's database does not answer: %s", type(failure).__name__)
        return refused(visit, Refused("kit.busy"))
