"""Parse requests, run handlers in thread pools, and turn errors into responses."""

import asyncio
import logging
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from urllib.parse import quote

from msgspec.structs import replace
from python_multipart.exceptions import FormParserError
from sqlalchemy.exc import InterfaceError, OperationalError
from sqlalchemy.exc import TimeoutError as PoolTimeout
from starlette.exceptions import HTTPException
from starlette.formparsers import MultiPartException
from starlette.requests import Request
from starlette.responses import Response
from starlette.types import Message, Receive

from db.reader import read_scope
from hub.errors import NotFound, UserError
from hub.web.requests import parse_form
from hub.web.security import limit_body
from hub.web.typed_text import normalized, with_unsent
from office.kit.council.profile import call_with_profile
from office.kit.files import viruses
from portal.kit.cache import CacheKey
from portal.kit.modules import link_on
from portal.kit.page import MAX_PHOTO_FORM_BYTES, Handler, Page
from portal.kit.portal import Portal
from portal.kit.rendering import error_response
from portal.kit.requests import PortalRequest

log = logging.getLogger(__name__)
LONG_FIELDS = ("text", "words", "said")  # the names of all text areas
MAX_FIELDS = 60
MAX_FILES = 40  # more than any form takes, so that it can refuse and keep what was typed
MAX_PENDING_FORM_BYTES = 256 << 20
SMALL_FORM_BYTES = 1 << 20


class HandlerPool:
    """A thread pool with a bounded queue. Reads and writes have one each, so neither starves."""

    def __init__(self, threads: int, max_pending: int) -> None:
        self._pool = ThreadPoolExecutor(threads, "portal")
        self._free = max_pending

    async def run(self, handler: Handler, request: PortalRequest) -> Response:
        """Run a handler in a thread. Raise UserError if too many are already waiting."""
        if not self._free:
            raise UserError("kit.busy")
        self._free -= 1
        try:
            loop = asyncio.get_running_loop()
            return await loop.run_in_executor(self._pool, _call_handler, handler, request)
        finally:
            self._free += 1

    def close(self) -> None:
        self._pool.shutdown(wait=False, cancel_futures=True)


class FormBudget:
    """Limits the total size of all forms in memory. Large forms may use only half of it."""

    def __init__(self, max_bytes: int = MAX_PENDING_FORM_BYTES) -> None:
        self._max_bytes = max_bytes
        self._used = 0

    @contextmanager
    def track(self, receive: Receive) -> Iterator[Receive]:
        """Wrap `receive` so that the body counts against the limit until the block ends."""
        received = 0

        async def counting_receive() -> Message:
            nonlocal received
            message = await receive()
            size = len(message.get("body", b""))
            received += size
            self._used += size
            limit = self._max_bytes if received <= SMALL_FORM_BYTES else self._max_bytes // 2
            if self._used > limit:
                raise UserError("kit.busy")
            return message

        try:
            yield counting_receive
        finally:
            self._used -= received


def build_request(portal: Portal, request: Request, key: CacheKey) -> PortalRequest:
    """Build a request without client details. NUL is removed because PostgreSQL rejects it."""
    query = key.query.decode("latin-1")
    return PortalRequest(
        portal=portal,
        now=portal.now(),
        language=key.language,
        large=key.large,
        url=quote(key.path) + (query and f"?{query}"),
        path={name: str(value).replace("\0", "") for name, value in request.path_params.items()},
        query={name: value.replace("\0", "") for name, value in request.query_params.items()},
    )


def with_client_details(
    portal_request: PortalRequest, request: Request, cookie_prefix: str = ""
) -> PortalRequest:
    """Add the client's address and headers, and only those cookies that the page asks for."""
    headers = {name: value for name, value in request.headers.items() if name != "cookie"}
    received = request.cookies if cookie_prefix else {}
    cookies = {name: value for name, value in received.items() if name.startswith(cookie_prefix)}
    address = request.client.host if request.client else ""
    return replace(portal_request, headers=headers, cookies=cookies, address=address)


async def handle_post(
    pool: HandlerPool,
    budget: FormBudget,
    page: Page,
    portal_request: PortalRequest,
    request: Request,
) -> Response:
    """Check a POST's origin and size, parse its form, and run the page's handler."""
    assert page.post
    if not (page.for_apps or _is_same_origin(portal_request)):
        raise UserError("kit.other_site")
    max_bytes = MAX_PHOTO_FORM_BYTES if page.photos else portal_request.settings.body_limit
    declared = portal_request.headers.get("content-length", "")
    if declared.isdecimal() and int(declared) > max_bytes:
        raise UserError("kit.too_large", megabytes=MAX_PHOTO_FORM_BYTES >> 20)
    try:
        with budget.track(limit_body(request.receive, max_bytes)) as receive:
            bounded = type(request)(request.scope, receive)
            async with bounded.form(
                max_files=MAX_FILES * page.photos, max_fields=MAX_FIELDS
            ) as form:
                sent = replace(portal_request, **await parse_form(form))
                return await _run_form(pool, page.post, sent)
    except HTTPException:
        raise UserError("kit.too_large", megabytes=MAX_PHOTO_FORM_BYTES >> 20) from None
    except MultiPartException, FormParserError:
        raise UserError("kit.unreadable") from None


async def _run_form(pool: HandlerPool, handler: Handler, request: PortalRequest) -> Response:
    """Run a form's handler. Whatever refuses the form, the citizen gets the text back."""
    form = {name: normalized(value) for name, value in request.form.items()}
    try:
        response = await pool.run(handler, replace(request, form=form))
    except UserError as error:
        response = error_response(request, error)
    return with_unsent(response, request.language, (form.get(name, "") for name in LONG_FIELDS))


def _is_same_origin(request: PortalRequest) -> bool:
    """Check `Origin`, so that another site cannot post from its visitors' addresses."""
    origin = request.headers.get("origin")
    if origin is None or origin == request.settings.portal_url:
        return True
    return origin.partition("://")[2] == request.headers.get("host")


def _call_handler(handler: Handler, request: PortalRequest) -> Response:
    """Run a handler in its thread, with the council's database and profile as context."""
    with read_scope(request.office):
        return call_with_profile(request.portal.profile.get(), _respond, handler, request)


def _respond(handler: Handler, request: PortalRequest) -> Response:
    """Scan the uploads and call the handler, turning its errors into responses.

    A page of a module that is switched off answers 404.
    """
    if not link_on(request.url):
        return error_response(request, NotFound())
    try:
        request.portal.hold.refuse_waiting(request.url)
        viruses.scan_uploads(request.settings, request.uploads, citizen=True)
        return handler(request)
    except UserError as error:
        return error_response(request, error)
    except (OperationalError, InterfaceError, PoolTimeout) as failure:
        log.warning("the office's database does not answer: %s", type(failure).__name__)
        return error_response(request, UserError("kit.busy"))
