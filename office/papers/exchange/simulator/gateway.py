"""Answers as a province's gateway does, with one OAuth2 token for each scope."""

import hmac
import secrets
import time
from base64 import b64encode
from collections import deque
from collections.abc import Callable
from contextlib import suppress
from http import HTTPStatus
from urllib.parse import parse_qsl

import msgspec
from msgspec import Struct

from office.papers.exchange.simulator import wire
from office.papers.exchange.simulator.faults import Faults
from office.papers.exchange.simulator.state import State
from office.papers.exchange.simulator.system import System, asked_kind
from office.papers.exchange.simulator.wire import Fields, Request, Response, require

CLIENT_ID = "example-client"
TOKEN_PATH = "/oauth2/token"
MOST_TOKENS = 1000
FORM = "application/x-www-form-urlencoded"


class Route(Struct, frozen=True):
    scope: str
    run: Callable[[System, Request], Fields]


class Token(Struct, frozen=True):
    value: str
    scope: str
    expires: float


class Gateway:
    """The simulated gateway. Tests may change its public attributes.

    Tokens live in memory, so a restart ends them.
    """

    def __init__(self, secret: str) -> None:
        self.routes = dict(ROUTES)
        self.credentials = {"client_id": CLIENT_ID, "client_secret": secret}
        self.token_seconds = 3600
        self._tokens = deque[Token](maxlen=MOST_TOKENS)

    def expire_tokens(self) -> None:
        self._tokens.clear()

    def is_for(self, request: Request) -> bool:
        return request.path in (TOKEN_PATH, *self.routes) or "SystemCode" in request.headers

    def answer(self, request: Request, state: State, faults: Faults) -> Response:
        if request.method != "POST":
            return wire.error_page(HTTPStatus.METHOD_NOT_ALLOWED)
        if request.path == TOKEN_PATH:
            return self._issue(request)
        if (route := self.routes.get(request.path)) is None:
            return wire.error_page(HTTPStatus.NOT_FOUND)
        if (token := self._token_of(request)) is None:
            return _denied(HTTPStatus.UNAUTHORIZED, "invalid_token", "Unknown or expired token")
        if token.scope != route.scope:
            return _denied(HTTPStatus.FORBIDDEN, "insufficient_scope", f"Needs {route.scope}")
        if faults.expire_tokens:
            self._tokens.remove(token)
        require(request.headers["SystemCode"], "SystemCode")
        system = System(state, faults, wire.served_by(request.headers["SystemCode"]))
        return wire.success(route.run(system, request), faults.variants)

    def _issue(self, request: Request) -> Response:
        if request.headers.get_content_type() != FORM:
            return _denied(HTTPStatus.BAD_REQUEST, "invalid_request", f"Needs {FORM}")
        form = dict(parse_qsl(request.content().decode()))
        pair = "{client_id}:{client_secret}".format_map(self.credentials)
        basic = _authorized(request, f"Basic {b64encode(pair.encode()).decode()}")
        in_form = self.credentials.keys() <= form.keys()
        if in_form and "Authorization" in request.headers:  # as WSO2 does
            return _denied(HTTPStatus.BAD_REQUEST, "invalid_request", "Credentials sent twice")
        if not (basic or self.credentials.items() <= form.items()):
            return _denied(HTTPStatus.UNAUTHORIZED, "invalid_client", "Wrong client credentials")
        if form.get("grant_type") != "client_credentials":
            return _denied(HTTPStatus.BAD_REQUEST, "unsupported_grant_type", "Unknown grant type")
        if form.get("scope") not in {route.scope for route in self.routes.values()}:
            return _denied(HTTPStatus.BAD_REQUEST, "invalid_scope", "Needs one known scope")
        token = Token(secrets.token_hex(16), form["scope"], time.monotonic() + self.token_seconds)
        self._tokens.append(token)
        issued = {"access_token": token.value, "expires_in": self.token_seconds}
        return Response(msgspec.json.encode(issued))

    def _token_of(self, request: Request) -> Token | None:
        for token in self._tokens.copy():
            if _authorized(request, f"Bearer {token.value}") and time.monotonic() < token.expires:
                return token
        return None


def _authorized(request: Request, expected: str) -> bool:
    return hmac.compare_digest(request.headers.get("Authorization", "").encode(), expected.encode())


def _denied(status: HTTPStatus, error: str, description: str) -> Response:
    content = msgspec.json.encode({"error": error, "error_description": description})
    return Response(content, status, failed=True)


def _kind(request: Request) -> str:
    return asked_kind({name.lower(): value for name, value in request.headers.items()})


def _key(request: Request) -> str:
    return request.headers.get("docId", "")


def _send(system: System, request: Request) -> Fields:
    require(request.headers["Content-Type"] == wire.BYTES, "Content-Type")
    require(request.headers["X-lgsp-requestId"], "X-lgsp-requestId")
    return system.send(request.content(), _kind(request))


def _received(system: System, request: Request) -> Fields:
    entries = system.received(_kind(request))
    return {"data": entries, "total": len(entries)}


def _package(system: System, request: Request) -> Fields:
    """Answer with a package as XML text, or in base64 if it is not text or with `variants`."""
    package = system.package(_key(request))
    if package.startswith(b"<") and not system.faults.variants:
        with suppress(UnicodeDecodeError):
            return {"data": package.decode()}
    return {"data": b64encode(package).decode()}


def _settle(system: System, request: Request) -> Fields:
    return system.settle(_key(request), request.headers.get("status", ""))


def _sent(system: System, request: Request) -> Fields:
    return {"Data": system.sent(_key(request), _kind(request))}


def _agencies(system: System, request: Request) -> Fields:
    """Answer with the page of the list of bodies that `offset` and `limit` choose."""
    for name in ("limit", "offset"):
        require(request.query.get(name, "").isdecimal(), name)
    offset = int(request.query["offset"])
    limit = int(request.query["limit"])
    if system.faults.variants:
        limit = min(limit, 500)  # a gateway may give shorter pages than were asked for
    return {"data": list(system.agencies(slice(offset, offset + limit)))}


def _register(system: System, request: Request) -> Fields:
    require(request.headers.get_content_type() == wire.JSON, "Content-Type")
    return system.register(request.content(), "email", "phone")


ROUTES = {
    "/guivb/1.0.0/sendEdoc": Route("read:docs", _send),
    "/dhvb/1.0.0/getReceivedEdocList": Route("read:doc", _received),
    "/dhvb/1.0.0/getEdoc": Route("read:doc", _package),
    "/guivb/1.0.0/updateStatus": Route("read:docs", _settle),
    "/guivb/1.0.0/getSentEdocList": Route("read:docs", _sent),
    "/dvlt/1.0.0/getAgenciesList": Route("Read:dvlt", _agencies),
    "/dvlt/1.0.0/registerAgencies": Route("Read:dvlt", _register),
}
