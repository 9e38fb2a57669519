"""The page people get while the record can't be reached, or its disk takes nothing.

It says so and tries again by itself, unless a form was sent: that address may have no page.
"""

from __future__ import annotations

import logging
from typing import TYPE_CHECKING

from sqlalchemy.exc import DBAPIError
from sqlalchemy.exc import TimeoutError as PoolTimeout
from starlette.requests import HTTPConnection

from db.trouble import Trouble, trouble_of
from hub.meeting.base import Refused
from hub.web.rendering import page
from hub.web.visit import stranger

if TYPE_CHECKING:
    from starlette.responses import Response
    from starlette.types import ASGIApp, Message, Receive, Scope, Send

    from hub.web.visit import Site

log = logging.getLogger(__name__)

AGAIN_SECONDS = 3
AWAY = (DBAPIError, PoolTimeout)
TITLES = {
    Trouble.FULL: "doors.full_title",
    Trouble.UNWRITABLE: "doors.unwritable_title",
    Trouble.AWAY: "doors.away_title",
}


class RecordAway:
    """Answers 503 for whatever needed the record and did not get it; nothing was changed."""

    def __init__(self, app: ASGIApp, site: Site) -> None:
        self._app = app
        self._site = site

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        begun = False

        async def note(message: Message) -> None:
            nonlocal begun
            begun = True
            await send(message)

        try:
            await self._app(scope, receive, note)
        except (*AWAY, OSError) as away:
            trouble = trouble_of(away)
            of_the_record = isinstance(away, AWAY) or trouble is not Trouble.AWAY
            if begun or scope["type"] != "http" or not of_the_record:
                raise
            log.warning("a page had no record, %s: %s", trouble, type(away).__name__)
            await self._told(trouble, HTTPConnection(scope))(scope, receive, send)

    def _told(self, trouble: Trouble, connection: HTTPConnection) -> Response:
        here = stranger(self._site, connection)
        here.cookies.clear()
        why = {"title": TITLES[trouble], "refusal": Refused(trouble)}
        again = connection.scope["method"] in ("GET", "HEAD")
        told = page(self._site, here, "away.html", 503, again=again, **why)
        told.headers["Retry-After"] = str(AGAIN_SECONDS)
        return told
