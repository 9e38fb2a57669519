"""The vocabulary of the pages' tests: a house to visit, and guests with a browser each."""

import logging
import re
import socket
from functools import cache
from html import unescape
from html.parser import HTMLParser
from pathlib import Path
from threading import Event, Thread
from urllib.parse import urlsplit

import httpx
import uvicorn
from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import PlainTextResponse, Response
from starlette.routing import Mount, Route
from starlette.staticfiles import StaticFiles
from starlette.types import Receive, Scope, Send

from hub.auth.posts import Post
from hub.auth.service import Door
from hub.meeting.people import Role
from hub.web import routes
from hub.web.guard import build_middleware
from hub.web.rendering import with_cookies
from hub.web.routes import base_routes
from hub.web.users import Site, User
from office.council.accounts.slice import SLICE
from office.kit.registry import pages
from office.kit.rendering import STATIC
from office.routes import build_routes, page_table
from tests.hub.auth.hall import ADMIN, CLERK, HA, SON, Hall
from tests.support.dead_links import dead_links, is_answered
from tests.support.pace import PATIENCE

SECONDS = PATIENCE
TABLE = page_table()
PAGES = TABLE.rules
PEOPLE_PATHS = ("/office/roster", "/office/people", "/office/people/{person}", "/office/audit")
PEOPLE = [page for page in pages() if page.path in PEOPLE_PATHS]
ACCOUNTS = build_routes([*SLICE.pages, *PEOPLE])
STYLES = Mount("/static/office", StaticFiles(directory=STATIC))
ROUTES = [*routes.PAGES, *ACCOUNTS]
OWN_PAGES = {route.path for route in ROUTES}
# Pages that are not the doors' own: only who reaches them is looked at here.
PLAIN = tuple(path for path in PAGES if path not in OWN_PAGES and not path.startswith("/static"))
ROLES = {
    HA: frozenset({Role.DELEGATE, Role.PRESIDING}),
    SON: frozenset({Role.DELEGATE}),
    CLERK: frozenset({Role.CLERK}),
    ADMIN: frozenset({Role.ADMINISTRATOR}),
}
_AUTHORITIES = httpx.create_ssl_context()  # reading them takes longer than most pages


class House(Hall):
    """A hall with its pages, served on a free port."""

    def __init__(self, folder: Path, **settings: object) -> None:
        super().__init__(folder)
        self._socket = socket.create_server(("127.0.0.1", 0))
        self.origin = f"http://localhost:{self._socket.getsockname()[1]}"
        self._guests: list[Guest] = []
        self.roles = dict(ROLES)
        self.posts: dict[str, tuple[Post, ...]] = {}
        self.rebuilt(**{"origins": (self.origin,), "tls": False, **settings})
        self._server = Server(uvicorn.Config(self, lifespan="off", log_config=None, ws="none"))
        self._thread = Thread(target=self._server.run, args=([self._socket],))
        self._thread.start()
        assert self._server.ready.wait(SECONDS)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        await self.app(scope, receive, send)

    def close(self) -> None:
        for guest in self._guests:
            guest.browser.close()
        self._server.should_exit = True
        self._thread.join(SECONDS)
        super().close()

    def rebuilt(self, **settings: object) -> House:
        """Go on with other settings, as after a restart."""
        self.set(**settings)
        site = Site(
            auth=self.doors,
            office=self.office,
            roles_of=lambda person: self.roles.get(person, frozenset()),
            now=lambda: self.now,
            pages=TABLE,
            posts_of=lambda person: self.posts.get(person, ()),
            council=lambda: "Hội đồng nhân dân tỉnh Nghệ An",
        )
        self.app = Starlette(
            routes=[*ACCOUNTS, *_rooms(), *base_routes(), STYLES],
            middleware=build_middleware(site),
            exception_handlers={500: log_server_error},
        )
        self.app.state.site = site
        return self

    def guest(self) -> Guest:
        self._guests.append(Guest(self.origin))
        return self._guests[-1]

    def signed_in(self, person: str, door: Door) -> Guest:
        """Return a guest who came in by a link through one of the doors."""
        guest = self.guest()
        guest.open(f"/in/{self.link_for(person, door=door)}")
        guest.send("/in")
        return guest


class Server(uvicorn.Server):
    """A server that says when it can be visited."""

    def __init__(self, config: uvicorn.Config) -> None:
        super().__init__(config)
        self.ready = Event()

    async def startup(self, sockets: list[socket.socket] | None = None) -> None:
        await super().startup(sockets)
        self.ready.set()


class Guest:
    """Somebody with a browser of their own: it keeps cookies and fills in the form it sees."""

    def __init__(self, origin: str) -> None:
        self.origin = origin
        self.browser = httpx.Client(base_url=origin, timeout=SECONDS, verify=_AUTHORITIES)
        self.page = ""
        self.answer: httpx.Response | None = None

    def open(self, path: str, **headers: str) -> httpx.Response:
        return self._keep(self.browser.get(path, headers=headers))

    def send(self, action: str, **fields: str) -> httpx.Response:
        """Send the form with this action that stands on the page, with the fields filled in."""
        found = forms_of(self.page)[action]
        headers = {"origin": self.origin}
        return self._keep(self.browser.post(action, data=found | fields, headers=headers))

    def cookie(self, name: str) -> str | None:
        return self.browser.cookies.get(name)

    def text(self) -> str:
        return unescape(" ".join(re.sub(r"<[^>]+>", " ", self.page).split()))

    def _keep(self, answer: httpx.Response) -> httpx.Response:
        self.answer = answer
        if answer.status_code != 303:
            self.page = answer.text
        if answer.status_code == 200 and "text/html" in answer.headers.get("content-type", ""):
            dead = dead_links(answer.text)
            assert not dead, f"{answer.url.path} leads to {dead}"
        if answer.status_code == 303 and (target := answer.headers["location"]).startswith("/"):
            assert is_answered("get", urlsplit(target).path), f"{answer.url.path} leads to {target}"
        return answer


class _Forms(HTMLParser):
    def __init__(self) -> None:
        super().__init__()
        self.found: dict[str, dict[str, str]] = {}
        self._now: dict[str, str] | None = None

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        named = {name: value or "" for name, value in attrs}
        if tag == "form":
            self._now = self.found.setdefault(named["action"], {})
        elif tag == "input" and self._now is not None and named.get("type") == "hidden":
            self._now[named["name"]] = named.get("value", "")

    def handle_endtag(self, tag: str) -> None:
        if tag == "form":
            self._now = None


def forms_of(page: str) -> dict[str, dict[str, str]]:
    """Return the hidden fields of each form by its action."""
    parser = _Forms()
    parser.feed(page)
    return parser.found


def where(answer: httpx.Response) -> str:
    """Return the page an answer leads to."""
    assert answer.status_code == 303, (answer.status_code, answer.text[:300])
    return answer.headers["location"]


def every_path() -> list[str]:
    """Return every path of the table, with something in the placeholders."""
    return [with_x(path) for path in PAGES]


def with_x(path: str) -> str:
    return re.sub(r"\{[^}]+\}", "x", path)


def log_server_error(request: Request, error: Exception) -> Response:
    """Uvicorn logs only after the response is sent, when the test may have failed already."""
    logging.getLogger(__name__).error("%s %s", request.method, request.url.path, exc_info=error)
    return PlainTextResponse(f"Internal Server Error: {error!r}", 500)


@cache
def _rooms() -> tuple[Route, ...]:
    return tuple(Route(path, _room) for path in PLAIN)


def _room(request: Request) -> Response:
    answer = PlainTextResponse(request.url.path)
    here: User | None = getattr(request.state, "user", None)
    return with_cookies(request.app.state.site, here, answer) if here else answer
