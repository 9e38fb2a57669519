"""The core of the tus protocol 1.0.0 and its termination extension, at an upload's address.

No form token is asked: the address is the owner's secret, and no form can send these methods.
"""

from __future__ import annotations

import asyncio
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import TYPE_CHECKING

from starlette.concurrency import run_in_threadpool
from starlette.requests import ClientDisconnect
from starlette.responses import Response

from db.engine import write
from hub.meeting.base import Refused
from hub.web.asking import ask_of
from office.kit.files.store import CHUNK
from office.kit.files.tables import uploads
from office.kit.files.uploads import append, own_upload, refuse

if TYPE_CHECKING:
    from collections.abc import AsyncIterator

    from starlette.requests import Request

    from hub.web.asking import Ask

VERSION = "1.0.0"
METHODS = ("OPTIONS", "HEAD", "PATCH", "DELETE")
WAIT_SECONDS = 60.0
# Threads of their own: a slow store must not use up those by which delegates sign in.
_writers = ThreadPoolExecutor(4, "upload")


async def answer_tus(request: Request) -> Response:
    ask = ask_of(request)
    try:
        answer = await _answer(ask, request)
    except Refused as refusal:
        answer = refuse(ask, refusal)
    except TimeoutError:
        answer = refuse(ask, Refused("files.store_away"))
    answer.headers["tus-resumable"] = VERSION
    return answer


async def _answer(ask: Ask, request: Request) -> Response:
    if request.method == "OPTIONS":
        return Response(None, 204, {"tus-version": VERSION, "tus-extension": "termination"})
    if request.headers.get("tus-resumable") != VERSION:
        return Response(None, 412, {"tus-version": VERSION})
    if request.method == "PATCH":
        return await _patch(ask, request)
    return await run_in_threadpool(_head if request.method == "HEAD" else _delete, ask)


def _head(ask: Ask) -> Response:
    upload = own_upload(ask)
    where = {"upload-offset": str(upload.received), "upload-length": str(upload.size)}
    return Response(headers=where)


def _delete(ask: Ask) -> Response:
    upload = own_upload(ask)
    with write(ask.site.office) as connection:  # its parts go with the next clean-up
        connection.execute(uploads.delete().filter_by(id=upload.id))
    return Response(None, 204)


async def _patch(ask: Ask, request: Request) -> Response:
    if request.headers.get("content-type") != "application/offset+octet-stream":
        return Response(None, 415)
    given = request.headers.get("upload-offset", "")
    if not given.isdecimal() or len(given) > 20:
        return Response(None, 400)
    offset = int(given)
    async for piece in _pieces(request):
        writing = asyncio.wrap_future(_writers.submit(append, ask, offset, piece))
        offset = await asyncio.wait_for(writing, WAIT_SECONDS)
    return Response(None, 204, {"upload-offset": str(offset)})


async def _pieces(request: Request) -> AsyncIterator[bytes]:
    """Yield the body a megabyte at a time, with what had come when the sender was lost."""
    piece, stream = bytearray(), request.stream()
    with suppress(ClientDisconnect, TimeoutError):
        while more := await asyncio.wait_for(anext(stream), WAIT_SECONDS):
            if len(piece) >= CHUNK:
                yield bytes(piece)
                piece.clear()
            piece += more
    yield bytes(piece)
