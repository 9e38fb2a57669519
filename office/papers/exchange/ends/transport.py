"""Streams one POST to an axis, and names the cause when that fails."""

import re
import socket
import ssl
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from io import SEEK_END
from itertools import chain
from typing import IO
from urllib.parse import SplitResult, quote, urlsplit

import httpx2
from msgspec import Struct

from hub.settings import is_unencrypted
from office.kit.connections.http import post_directly
from office.kit.connections.tls import certificate_fault
from office.papers.exchange.ends.packages import chunks_of
from office.papers.exchange.ends.port import SILENT_SECONDS, Away, Unanswered

WHOLE_SECONDS = 600.0
CAUSES = (  # the first that fits
    (ssl.SSLCertVerificationError, "ends.certificate_at"),
    ((ssl.SSLEOFError, ssl.SSLZeroReturnError), "ends.cut_off"),
    (ssl.SSLError, "ends.no_tls"),
    (socket.gaierror, "ends.no_host"),
    (ConnectionRefusedError, "ends.port_closed"),
    ((TimeoutError, httpx2.TimeoutException), "ends.silent"),
    ((ConnectionError, httpx2.RemoteProtocolError), "ends.cut_off"),
)
NOT_SENT = (httpx2.ConnectError, httpx2.ConnectTimeout)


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
    ) -> Iterator[httpx2.Response]:
        """Post a body and yield the response. Raise Away or Unanswered if the connection fails.

        No redirect is followed: secrets and documents are for this address alone.
        """
        url = self._split()
        if is_unencrypted(self.url) and not self.allow_http:
            raise Away("ends.plain_http", address=self.address)
        path = quote(url.path.rstrip("/") + path, "/%:") or "/"
        query = "&".join(filter(None, (url.query, query)))
        target = url._replace(path=path, query=query, fragment="").geturl()
        headers = {**headers, "Content-Length": str(body.seek(0, SEEK_END) + len(trailer))}
        content = chain(chunks_of(body), [trailer])
        try:
            with post_directly(target, headers, content, self.timeout) as response:
                yield response
        except httpx2.InvalidURL:
            raise Away("ends.bad_address", address=self.address) from None
        except (httpx2.HTTPError, OSError, ValueError) as failure:
            error = Away if isinstance(failure, NOT_SENT) else Unanswered
            # Stored errors have only an address, so the text has no second placeholder.
            fault = certificate_fault(failure)
            address = f"{self.address} ({fault})" if fault else self.address
            raise error(_reason(failure), address=address) from failure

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
            host = (parts.hostname or "").encode("idna")  # refuses an empty or overlong label
            if parts.port != 0 and host and parts.username is None:
                return parts
        raise Away("ends.bad_address", address=self.address)


def read_chunks(response: httpx2.Response) -> Iterator[bytes]:
    """Yield a response's body, and raise TimeoutError if that takes too long in all."""
    deadline = time.monotonic() + WHOLE_SECONDS
    for chunk in response.iter_raw():
        if time.monotonic() > deadline:
            raise TimeoutError
        yield chunk


def _reason(failure: BaseException | None) -> str:
    """Return the catalogue key for a failure, or for the error that httpx2 has wrapped in it."""
    while failure:
        for kinds, reason in CAUSES:
            if isinstance(failure, kinds):
                return reason
        failure = failure.__cause__ or failure.__context__
    return "ends.unreachable_at"
