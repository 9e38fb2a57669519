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
    from starlette.types import Message, Receive

    from portal.kit.cache import Asked
    from portal.kit.page import Handler, Page
    from portal.kit.portal import Portal

log = logging.getLogger(__name__)
FIELDS, FILES = 60, 8
PHOTOS_BYTES = 24 << 20  # three photos that no script has shrunk
ALL_FORMS_BYTES = 256 << 20
SMALL_FORM_BYTES = 1 << 20


class Lane:
    """Threads with a bounded queue. Readers and writers have one each, so neither starves."""

    def __init__(self, threads: int, most: int) -> None:
        self._pool = ThreadPoolExecutor(threads, "portal")
        self._free = most

    async def run(self, handler: Handler, visit: Visit) -> Response:
        if not self._free:
            raise Refused("kit.busy")
        self._free -= 1
        try:
            loop = asyncio.get_running_loop()
            return await loop.run_in_executor(self._pool, _answer, handler, visit)
        finally:
            self._free += 1

    def close(self) -> None:
        self._pool.shutdown(wait=False, cancel_futures=True)


class Forms:
    """Bounds the bytes of all forms that are arriving or waiting. Large ones may fill half."""

    def __init__(self, room: int = ALL_FORMS_BYTES) -> None:
        self._room, self._held = room, 0

    @contextmanager
    def holding(self, receive: Receive) -> Iterator[Receive]:
        own = 0

        async def next_part() -> Message:
            nonlocal own
            message = await receive()
            size = len(message.get("body", b""))
            own, self._held = own + size, self._held + size
            if self._held > (self._room if own <= SMALL_FORM_BYTES else self._room // 2):
                raise Refused("kit.busy")
            return message

        try:
            yield next_part
        finally:
            self._held -= own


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


async def posted(lane: Lane, forms: Forms, page: Page, visit: Visit, request: Request) -> Response:
    assert page.post
    if not (page.for_apps or _is_ours(visit)):
        raise Refused("kit.other_site")
    most = PHOTOS_BYTES if page.photos else visit.settings.body_limit
    declared = visit.headers.get("content-length", "")
    if declared.isdecimal() and int(declared) > most:
        raise Refused("kit.too_large", megabytes=PHOTOS_BYTES >> 20)
    try:
        with forms.holding(counted(request.receive, most)) as receive:
            bounded = type(request)(request.scope, receive)
            async with bounded.form(max_files=FILES * page.photos, max_fields=FIELDS) as sent:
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
