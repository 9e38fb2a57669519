"""Limit open HTTP connections per address, and close those that send a request too slowly."""

import asyncio
import logging
from collections import Counter
from typing import Any

import httptools
from uvicorn.config import Config
from uvicorn.protocols.http.httptools_impl import HttpToolsProtocol
from uvicorn.server import ServerState

log = logging.getLogger(__name__)

TOO_MANY = "too_many"
HEAD_SECONDS = 10.0
BODY_SECONDS = 60.0  # an import comes over a slow network
MAX_PER_ADDRESS = 256
MAX_HEAD_BYTES = 64 * 1024
MAX_PIPELINED = 32


class ConnectionLimiter:
    """Counts HTTP connections by address. Live sockets are not counted.

    Behind a proxy all connections share one address, so the proxy must limit them.
    """

    def __init__(
        self,
        most: int | None = MAX_PER_ADDRESS,
        refused: Counter[str] | None = None,
        body_seconds: float = 0,
    ) -> None:
        self.body_seconds = body_seconds or BODY_SECONDS
        self._limit = most
        self._refused: Counter[str] = Counter() if refused is None else refused
        self._by_address: Counter[str] = Counter()

    def create_protocol(
        self,
        config: Config,
        server_state: ServerState,
        app_state: dict[str, Any],
        _loop: asyncio.AbstractEventLoop | None = None,
    ) -> LimitedHTTPProtocol:
        """Create the protocol for a new connection. This is uvicorn's protocol factory."""
        return LimitedHTTPProtocol(self, config, server_state, app_state, _loop)

    def register(self, address: str) -> bool:
        """Count a connection, and return whether its address is within the limit."""
        self._by_address[address] += 1
        allowed = self._limit is None or self._by_address[address] <= self._limit
        if not allowed:
            self._refused[TOO_MANY] += 1
            log.warning("too many connections from one address", extra={"reason": TOO_MANY})
        return allowed

    def unregister(self, address: str) -> None:
        self._by_address[address] -= 1
        if not self._by_address[address]:
            del self._by_address[address]


class LimitedHTTPProtocol(HttpToolsProtocol):
    """An HTTP connection with limits of size and time, which the parser does not have.

    An error raised in a callback of the parser is answered with status 400.
    """

    def __init__(self, limiter: ConnectionLimiter, *args: Any) -> None:
        super().__init__(*args)
        self._limiter = limiter
        self._address: str | None = None
        self._timer: asyncio.TimerHandle | None = None
        self._refused = False
        self._in_body = False
        self._unparsed_bytes = 0  # of a head or trailer that has not ended

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        """Count the connection, and wait for its first request."""
        super().connection_made(transport)
        self._address = self.client[0] if self.client else ""
        if self._limiter.register(self._address):
            self._start_timer()
        else:
            # Not at once: aiofastnet would still watch the descriptor, and so miss its next user.
            self._refused = True
            self.loop.call_soon(transport.abort)

    def connection_lost(self, exc: Exception | None) -> None:
        self._unregister()
        super().connection_lost(exc)

    def data_received(self, data: bytes | memoryview) -> None:
        """Apply the limits. No timeout runs while a complete request is being answered."""
        if self._refused:
            return
        self._unparsed_bytes += len(data)
        self._unset_keepalive_if_required()
        self._parse(bytes(data))
        if self._address is None or self.transport.is_closing():
            return
        if self._unparsed_bytes > MAX_HEAD_BYTES:
            self.send_400_response("The request's headers are too large.")
        elif self._in_body or getattr(self.cycle, "response_complete", True):
            self._start_timer()

    def _parse(self, data: bytes) -> None:
        while data:
            try:
                self.parser.feed_data(data)
            except httptools.HttpParserError:
                self.send_400_response("Invalid HTTP request received.")
            except httptools.HttpParserUpgrade as upgrade:
                if self._declines_upgrade():
                    data = self._head_without_upgrade() + data[upgrade.args[0] :]
                    self.parser = httptools.HttpRequestParser(self)
                    continue
                self.handle_websocket_upgrade()
            return

    def _declines_upgrade(self) -> bool:
        """Java's client offers HTTP/2 with each request. The parser would drop the body then."""
        return self.parser.should_upgrade() and not self._should_upgrade()

    def _head_without_upgrade(self) -> bytes:
        version = self.parser.get_http_version().encode()
        start = b"%s %s HTTP/%s" % (self.parser.get_method(), self.url, version)
        headers = (b": ".join(header) for header in self.headers if header[0] != b"upgrade")
        return b"\r\n".join((start, *headers, b"", b""))

    def on_header(self, name: bytes, value: bytes) -> None:
        if not self._in_body:  # a trailer must not pass for a header
            super().on_header(name, value.rstrip(b" \t"))

    def on_headers_complete(self) -> None:
        hosts = sum(name == b"host" for name, _ in self.headers)
        if hosts > 1 or (not hosts and self.parser.get_http_version() == "1.1"):
            raise ValueError("a request needs exactly one Host")
        if len(self.pipeline) >= MAX_PIPELINED:
            raise ValueError("too many unanswered requests")
        if self._declines_upgrade():
            if b"upgrade" not in dict(self.headers):
                raise ValueError("CONNECT is for proxies")
            return
        self._stop_timer()
        self._in_body = True
        self._unparsed_bytes = 0
        super().on_headers_complete()

    def on_body(self, body: bytes) -> None:
        self._unparsed_bytes = 0
        super().on_body(body)

    def on_message_complete(self) -> None:
        if self._declines_upgrade():
            return
        self._stop_timer()
        self._in_body = False
        self._unparsed_bytes = 0
        super().on_message_complete()

    def handle_websocket_upgrade(self) -> None:
        """Stop counting the connection: live sockets have their own limits."""
        self._unregister()
        super().handle_websocket_upgrade()
        del self.parser  # it refers back to us, so both would wait for the garbage collector

    def _start_timer(self) -> None:
        if self._timer is None:
            seconds = self._limiter.body_seconds if self._in_body else HEAD_SECONDS
            self._timer = self.loop.call_later(seconds, self.transport.abort)

    def _stop_timer(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None

    def _unregister(self) -> None:
        self._stop_timer()
        if self._address is not None:
            self._limiter.unregister(self._address)
            self._address = None
