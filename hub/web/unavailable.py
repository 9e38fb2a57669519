"""The 503 page for an unreachable database or an unwritable disk.

The page reloads itself, except after a POST, whose URL may have no GET handler.
"""

import logging

from sqlalchemy.exc import DBAPIError
from sqlalchemy.exc import TimeoutError as PoolTimeout
from starlette.requests import HTTPConnection
from starlette.responses import Response
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from db.faults import StorageFault, classify_error
from hub.errors import UserError
from hub.web.rendering import render_page
from hub.web.users import Site, anonymous_user

log = logging.getLogger(__name__)

RETRY_SECONDS = 3
DATABASE_ERRORS = (DBAPIError, PoolTimeout)
TITLES = {
    StorageFault.FULL: "doors.full_title",
    StorageFault.UNWRITABLE: "doors.unwritable_title",
    StorageFault.AWAY: "doors.away_title",
}


class StorageErrorMiddleware:
    """Turns storage errors into a 503 response. The request changed nothing."""

    def __init__(self, app: ASGIApp, site: Site) -> None:
        self._app = app
        self._site = site

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        response_started = False

        async def send_wrapper(message: Message) -> None:
            nonlocal response_started
            response_started = True
            await send(message)

        try:
            await self._app(scope, receive, send_wrapper)
        except (*DATABASE_ERRORS, OSError) as error:
            fault = classify_error(error)
            is_storage_error = isinstance(error, DATABASE_ERRORS) or fault is not StorageFault.AWAY
            if response_started or scope["type"] != "http" or not is_storage_error:
                raise
            log.warning("a page had no record, %s: %s", fault, type(error).__name__)
            await self._error_response(fault, HTTPConnection(scope))(scope, receive, send)

    def _error_response(self, fault: StorageFault, connection: HTTPConnection) -> Response:
        user = anonymous_user(self._site, connection)
        user.cookies.clear()
        context = {"title": TITLES[fault], "refusal": UserError(fault)}
        reload = connection.scope["method"] in ("GET", "HEAD")
        response = render_page(self._site, user, "away.html", 503, again=reload, **context)
        response.headers["Retry-After"] = str(RETRY_SECONDS)
        return response
