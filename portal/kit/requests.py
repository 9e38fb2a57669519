"""The request object that portal handlers receive."""

from collections.abc import Callable
from datetime import date

from msgspec import Struct
from sqlalchemy import Connection, Engine
from starlette.responses import RedirectResponse, Response

from db.reader import read_connection
from hub.auth.limits import address_key
from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.settings import Settings
from hub.web.requests import Upload
from portal.kit.portal import Portal


class PortalRequest(Struct, frozen=True, kw_only=True):
    """One request to the portal.

    A cached page gets neither `address` nor `headers`, because its response is shared.
    """

    portal: Portal
    now: int
    language: str
    large: bool
    url: str  # path and query
    path: dict[str, str]
    query: dict[str, str]
    address: str = ""
    headers: dict[str, str] = {}
    cookies: dict[str, str] = {}  # only those that the page asks for
    form: dict[str, str] = {}
    form_lists: dict[str, list[str]] = {}  # all values of each field
    uploads: tuple[Upload, ...] = ()
    refusing: Callable[[PortalRequest, UserError], Response] | None = None
    refusal_page: Callable[[PortalRequest, UserError], Response] | None = None

    @property
    def office(self) -> Engine:
        return self.portal.office

    @property
    def settings(self) -> Settings:
        return self.portal.settings

    @property
    def db(self) -> Connection:
        return read_connection(self.portal.office)

    @property
    def today(self) -> date:
        return localtime(self.now).date()

    @property
    def photos(self) -> list[bytes]:
        """The contents of the uploads, without the empty files that unused fields send."""
        return [upload.content for upload in self.uploads if upload.content]

    def t(self, key: str, /, **values: object) -> str:
        return text(self.language, key, **values)

    def limit(self, name: str, an_hour: int) -> None:
        """Raise `UserError` if this address exceeds `an_hour` requests an hour under `name`."""
        self.portal.limits.take(name, an_hour, address_key(self.address), self.now)

    def redirect(self, url: str) -> Response:
        """Redirect to a page, and invalidate its cached copies."""
        self.portal.cache.forget(url.partition("#")[0].partition("?")[0])
        return RedirectResponse(url, 303)
