"""The tus 1.0.0 core protocol and its termination extension, served at an upload's URL.

No CSRF token is needed: only the owner knows the URL, and HTML forms cannot send these methods.
"""

import asyncio
from collections.abc import AsyncIterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

from starlette.concurrency import run_in_threadpool
from starlette.requests import ClientDisconnect, Request
from starlette.responses import Response

from db.engine import write
from hub.errors import UserError
from hub.web.requests import PageRequest, build_request
from office.kit.files.store import CHUNK_SIZE
from office.kit.files.tables import uploads
from office.kit.files.uploads import append, error_response, get_upload

VERSION = "1.0.0"
METHODS = ("OPTIONS", "HEAD", "PATCH", "DELETE")
WAIT_SECONDS = 60.0
# A separate pool, so that a slow store cannot exhaust the threads that serve sign-in.
_writers = ThreadPoolExecutor(4, "upload")


async def tus_endpoint(request: Request) -> Response:
    page_request = build_request(request)
    try:
        response = await _dispatch(page_request, request)
    except UserError as error:
        response = error_response(page_request, error)
    except TimeoutError:
        response = error_response(page_request, UserError("files.store_away"))
    response.headers["tus-resumable"] = VERSION
    return response


async def _dispatch(page_request: PageRequest, request: Request) -> Response:
    if request.method == "OPTIONS":
        return Response(None, 204, {"tus-version": VERSION, "tus-extension": "termination"})
    if request.headers.get("tus-resumable") != VERSION:
        return Response(None, 412, {"tus-version": VERSION})
    if request.method == "PATCH":
        return await _patch(page_request, request)
    return await run_in_threadpool(_head if request.method == "HEAD" else _delete, page_request)


def _head(request: PageRequest) -> Response:
    upload = get_upload(request)
    headers = {"upload-offset": str(upload.received), "upload-length": str(upload.size)}
    return Response(headers=headers)


def _delete(request: PageRequest) -> Response:
    upload = get_upload(request)
    with write(request.site.office) as connection:  # the clean-up job deletes its parts
        connection.execute(uploads.delete().filter_by(id=upload.id))
    return Response(None, 204)


async def _patch(page_request: PageRequest, request: Request) -> Response:
    if request.headers.get("content-type") != "application/offset+octet-stream":
        return Response(None, 415)
    header = request.headers.get("upload-offset", "")
    if not header.isdecimal() or len(header) > 20:
        return Response(None, 400)
    offset = int(header)
    async for chunk in _read_chunks(request):
        future = asyncio.wrap_future(_writers.submit(append, page_request, offset, chunk))
        offset = await asyncio.wait_for(future, WAIT_SECONDS)
    return Response(None, 204, {"upload-offset": str(offset)})


async def _read_chunks(request: Request) -> AsyncIterator[bytes]:
    """Yield the body in 1 MB chunks, including what arrived before a disconnect or timeout."""
    buffer = bytearray()
    stream = request.stream()
    with suppress(ClientDisconnect, TimeoutError):
        while data := await asyncio.wait_for(anext(stream), WAIT_SECONDS):
            if len(buffer) >= CHUNK_SIZE:
                yield bytes(buffer)
                buffer.clear()
            buffer += data
    yield bytes(buffer)
