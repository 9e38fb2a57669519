"""One request, as a handler gets it."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from msgspec import Struct
from starlette.responses import RedirectResponse, Response

from hub.auth.limits import network
from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import Refused
from hub.web.asking import Upload
from portal.kit.portal import Portal

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Engine

    from hub.settings import Settings


class Visit(Struct, frozen=True, kw_only=True):
    """A cached page gets neither `address` nor `headers`: its answer goes to everybody."""

    portal: Portal
    now: int
    language: str
    large: bool
    url: str  # path and query
    path: dict[str, str]
    query: dict[str, str]
    address: str = ""
    headers: dict[str, str] = {}
    form: dict[str, str] = {}
    ticked: dict[str, list[str]] = {}  # all values of each field
    uploads: tuple[Upload, ...] = ()
    refusing: Callable[[Visit, Refused], Response] | None = None
    refusal_page: Callable[[Visit, Refused], Response] | None = None

    @property
    def office(self) -> Engine:
        return self.portal.office

    @property
    def settings(self) -> Settings:
        return self.portal.settings

    @property
    def today(self) -> date:
        return hall_time(self.now).date()

    @property
    def photos(self) -> list[bytes]:
        """A file field that was left alone sends an empty file."""
        return [it.content for it in self.uploads if it.content]

    def t(self, key: str, /, **values: object) -> str:
        return text(self.language, key, **values)

    def limit(self, name: str, an_hour: int) -> None:
        """Refuse an address that does this more often."""
        self.portal.limits.take(name, an_hour, network(self.address), self.now)

    def go(self, url: str) -> Response:
        """Lead to a page, which is drawn anew even if it is cached."""
        self.portal.cache.forget(url.partition("#")[0].partition("?")[0])
        return RedirectResponse(url, 303)
