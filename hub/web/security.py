"""Middleware for every request: host and origin checks, body limits and security headers."""

import re
from collections.abc import Iterable
from contextlib import suppress

from starlette.datastructures import Headers, MutableHeaders
from starlette.exceptions import HTTPException
from starlette.requests import ClientDisconnect
from starlette.responses import PlainTextResponse
from starlette.routing import compile_path
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from hub.addresses import is_address
from hub.catalogue import text
from hub.settings import Settings

SAFE_METHODS = frozenset({"GET", "HEAD", "OPTIONS"})
ANY_HOST = frozenset({"/healthz", "/readyz"})  # a load balancer uses the IP address
BY_ADDRESS = re.compile(r"/(certificate|static)(/|$)")  # a browser may refuse the hub's name
POLICY = (
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; "
    "font-src 'self'; connect-src 'self' {socket}; media-src 'self' blob:; worker-src 'self'; "
    "manifest-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'self'"
)
# The demonstration shows several of the hub's own screens in one window.
FRAMING_POLICY = POLICY.replace("ancestors 'none'", "ancestors 'self'; frame-src 'self'")
HEADERS = {
    "x-content-type-options": "nosniff",
    # Keeps a sign-in link's path out of Referer headers, and so out of logs. With "no-referrer",
    # browsers would send "Origin: null" with our own forms.
    "referrer-policy": "strict-origin",
    "cross-origin-opener-policy": "same-origin",
    "cross-origin-resource-policy": "same-origin",
    "permissions-policy": "camera=(self), microphone=(self), geolocation=(), payment=(), usb=()",
}
# For the one page that uses geolocation.
WITH_POSITION = {
    "permissions-policy": HEADERS["permissions-policy"].replace("location=()", "location=(self)")
}
YEAR = 31_536_000


class SecurityHeadersMiddleware:
    """Adds the Content-Security-Policy and other security headers."""

    def __init__(self, app: ASGIApp, settings: Settings, *, framing: bool = False) -> None:
        self._app = app
        self._policy = FRAMING_POLICY if framing else POLICY
        self._secure = settings.secure
        self._settings = settings

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        host = Headers(scope=scope).get("host", "")

        async def send_wrapper(message: Message) -> None:
            if message["type"] == "http.response.start":
                self._add_headers(MutableHeaders(scope=message), host)
            await send(message)

        await self._app(scope, receive, send_wrapper)

    def _add_headers(self, headers: MutableHeaders, host: str) -> None:
        """Add the headers. `TrustedOriginMiddleware` checks the host that the policy names."""
        scheme = "wss" if self._secure else "ws"
        policy = self._policy.format(socket=f"{scheme}://{host}")
        headers.setdefault("content-security-policy", policy)
        headers.setdefault("cache-control", "no-store")
        for name, value in HEADERS.items():
            headers.setdefault(name, value)
        if self._secure and not host.startswith("localhost"):
            headers.setdefault("strict-transport-security", f"max-age={self._hsts_seconds(host)}")

    def _hsts_seconds(self, host: str) -> int:
        """Return how long a browser is to allow no way past a certificate error on this host.

        Under the hub's own authority that is never, or a device could not fetch a new one.
        """
        is_certified = _name_of(host) in self._settings.allowed_origins.certified
        return 0 if self._settings.own_certificate and not is_certified else YEAR


def _name_of(host: str) -> str:
    """Return the name or address in a Host header."""
    return re.sub(r":\d+$", "", host).strip("[]").lower()


class TrustedOriginMiddleware:
    """Rejects unknown hosts, and unsafe requests and WebSockets from other origins.

    Browsers send Origin with those. A client that omits it holds nobody else's cookies, and forms
    need their CSRF token as well.
    """

    def __init__(self, app: ASGIApp, settings: Settings) -> None:
        self._app = app
        self._origins = settings.allowed_origins  # grows while the hub runs
        self._message = text(settings.language, "doors.unknown_address")

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] in ("http", "websocket") and not self._is_trusted(scope):
            await _refuse(scope, receive, send, 421, self._message)
            return
        await self._app(scope, receive, send)

    def _is_trusted(self, scope: Scope) -> bool:
        headers = Headers(scope=scope)
        host = headers.get("host", "").lower()
        if host not in self._origins.allowed_hosts:
            is_for_trust = is_address(_name_of(host)) and BY_ADDRESS.match(scope["path"])
            return scope["type"] == "http" and (scope["path"] in ANY_HOST or bool(is_for_trust))
        if scope["type"] == "http" and scope["method"] in SAFE_METHODS:
            return True
        origins = headers.getlist("origin")
        return all(origin.lower() in self._origins.all for origin in origins)


class BodyLimitMiddleware:
    """Rejects oversized request bodies. Upload paths have their own limit."""

    def __init__(self, app: ASGIApp, settings: Settings, uploads: Iterable[str] = ()) -> None:
        self._app = app
        self._limit = settings.body_limit
        self._upload_limit = settings.upload_limit
        self._uploads = [compile_path(path)[0] for path in uploads]

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        upload = any(pattern.match(scope["path"]) for pattern in self._uploads)
        limit = self._upload_limit if upload else self._limit
        declared = Headers(scope=scope).get("content-length", "0")
        if not declared.isdecimal() or int(declared) > limit:
            await _refuse(scope, receive, send, 413, "too large")
            return
        scope["body_limit"] = limit
        with suppress(ClientDisconnect):  # a tablet that lost Wi-Fi mid-form is not an error
            await self._app(scope, limit_body(receive, limit), send)


def limit_body(receive: Receive, limit: int) -> Receive:
    """Wrap `receive` to raise a 413 as soon as a streamed body exceeds the limit."""
    total = 0

    async def receive_wrapper() -> Message:
        nonlocal total
        message = await receive()
        total += len(message.get("body", b""))
        if total > limit:
            raise HTTPException(413)
        return message

    return receive_wrapper


async def _refuse(scope: Scope, receive: Receive, send: Send, status: int, text: str) -> None:
    if scope["type"] == "websocket":
        await receive()
        await send({"type": "websocket.close", "code": 1008})
        return
    await PlainTextResponse(text, status)(scope, receive, send)
