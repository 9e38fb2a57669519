"""Streams one POST to an axis, and names the cause when that fails.

An axis is a government service that carries documents between bodies. `Away` is raised if a call
fails, and its subclass `Unanswered` if the request may have arrived all the same.
"""

import re
import socket
import ssl
import time
from collections.abc import Iterable, Iterator, Mapping
from contextlib import closing, contextmanager, suppress
from functools import partial
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection
from io import SEEK_END
from itertools import chain
from typing import IO
from urllib.parse import SplitResult, quote, urlsplit

from msgspec import Struct

from hub.settings import is_unencrypted
from office.exchange.edxml.faults import CHUNK
from office.exchange.ends.packages import chunks_of
from office.exchange.ends.port import Away, Unanswered
from office.kit.connections.tls import certificate_fault, tls_context

SILENT_SECONDS = 30.0
WHOLE_SECONDS = 600.0
CAUSES = (  # the first that fits
    (ssl.SSLCertVerificationError, "ends.certificate_at"),
    ((ssl.SSLEOFError, ssl.SSLZeroReturnError), "ends.cut_off"),
    (ssl.SSLError, "ends.no_tls"),
    (socket.gaierror, "ends.no_host"),
    (ConnectionRefusedError, "ends.port_closed"),
    (TimeoutError, "ends.silent"),
    ((ConnectionError, HTTPException), "ends.cut_off"),
)


class Server(Struct, frozen=True):
    url: str
    timeout: float = SILENT_SECONDS
    allow_http: bool = False

    @property
    def address(self) -> str:
        """The URL without user, password and query: it goes to pages and the log."""
        address = re.split(r"[?#]", self.url)[0]
        if "@" in self.url.removeprefix(address):  # a password may hold ? or #, and a query @
            return "…"
        return re.sub(r"//.*@", "//", address)

    @contextmanager
    def post(
        self,
        path: str,
        headers: Mapping[str, str],
        body: IO[bytes],
        *,
        query: str = "",
        trailer: bytes = b"",
    ) -> Iterator[HTTPResponse]:
        """Post a body and yield the response. Raise Away or Unanswered if the connection fails.

        No redirect is followed: secrets and documents are for this address alone.
        """
        url = self._split()
        if is_unencrypted(self.url) and not self.allow_http:
            raise Away("ends.plain_http", address=self.address)
        path = quote(url.path.rstrip("/") + path, "/%:") or "/"
        query = "&".join(filter(None, (url.query, query)))
        target = f"{path}?{query}" if query else path
        headers = {**headers, "Content-Length": str(body.seek(0, SEEK_END) + len(trailer))}
        secure = url.scheme == "https"
        connect = partial(HTTPSConnection, context=tls_context()) if secure else HTTPConnection
        error = Away
        try:
            with closing(connect(url.netloc, timeout=self.timeout)) as connection:
                connection.connect()
                error = Unanswered
                _request(connection, target, headers, chain(chunks_of(body), [trailer]))
                with connection.getresponse() as response:
                    yield response
        except (OSError, HTTPException, ValueError) as failure:
            causes = (reason for kinds, reason in CAUSES if isinstance(failure, kinds))
            # Stored errors have only an address, so the text has no second placeholder.
            fault = certificate_fault(failure)
            address = f"{self.address} ({fault})" if fault else self.address
            raise error(next(causes, "ends.unreachable_at"), address=address) from failure

    def require_success(self, status: int) -> None:
        """Raise Away, with the likely cause, unless an HTTP status is a success."""
        if status in (401, 403):
            raise Away("ends.not_let_in")
        if status in (404, 405):
            raise Away("ends.wrong_path", status=status, address=self.address)
        if status >= 300:
            raise Away("ends.failing", status=status)

    def _split(self) -> SplitResult:
        """Parse the URL, or raise Away if it is not a plain, valid address."""
        # The resolver would wrap a port above 65535 round, and call another one.
        with suppress(ValueError):
            parts = urlsplit(self.url)
            if parts.port != 0 and parts.hostname and parts.username is None:
                return parts
        raise Away("ends.bad_address", address=self.address)


def read_chunks(response: HTTPResponse) -> Iterator[bytes]:
    """Yield a response's body, and raise TimeoutError if that takes too long in all."""
    deadline = time.monotonic() + WHOLE_SECONDS
    while chunk := response.read1(CHUNK):
        if time.monotonic() > deadline:
            raise TimeoutError
        yield chunk


def _request(
    connection: HTTPConnection, target: str, headers: Mapping[str, str], body: Iterable[bytes]
) -> None:
    encoded = {name: value.encode() for name, value in headers.items()}
    # A server that refuses a large package hangs up early; its answer still says why.
    with suppress(ConnectionError, ssl.SSLEOFError):
        connection.request("POST", target, body, encoded)
