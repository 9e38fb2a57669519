"""The end that is an axis over HTTP: one POST for each operation of the VXP kit."""

import re
import socket
import ssl
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection
from io import SEEK_END, BytesIO
from typing import IO, Generic, TypeVar
from urllib.parse import SplitResult, quote, urlsplit

import msgspec
from msgspec import Struct

from office.exchange.edxml.faults import CHUNK, LIMIT
from office.exchange.ends.packages import chunks_of, digest_of
from office.exchange.ends.port import LISTED, Agency, Away, Kind, Progress, Rejected

Data = TypeVar("Data")
SILENT_SECONDS, WHOLE_SECONDS = 30.0, 600.0
LONGEST_ANSWER, LONGEST_REASON = 32 << 20, 300
FINAL = (410, 413, 422)  # about one package; any other failure may be the line's or a setting's
CAUSES = (  # the first that fits
    (ssl.SSLCertVerificationError, "ends.certificate_at"),
    ((ssl.SSLEOFError, ssl.SSLZeroReturnError), "ends.cut_off"),
    (ssl.SSLError, "ends.no_tls"),
    (socket.gaierror, "ends.no_host"),
    (ConnectionRefusedError, "ends.port_closed"),
    (TimeoutError, "ends.silent"),
    ((ConnectionError, HTTPException), "ends.cut_off"),
)


class Answer(Struct, Generic[Data]):
    data: Data


class Failure(Struct):
    error: str


class Delivery(
    Struct, frozen=True, rename={"id": "docId", "sender": "from", "kind": "messagetype"}
):
    id: str
    sender: str = ""
    to: str = ""
    kind: str = ""
    status: str = ""


class AxisEnd:
    def __init__(
        self,
        url: str,
        organ: str,
        token: str = "",
        limit: int = LIMIT,
        timeout: float = SILENT_SECONDS,
    ) -> None:
        self.url, self.limit, self.timeout = url, limit, timeout
        self._headers = {"from": organ, "servicetype": "eDoc", "Content-Type": "application/json"}
        if token:
            self._headers["Authorization"] = f"Bearer {token}"

    def send(self, package: IO[bytes], kind: Kind) -> str:
        digest = digest_of(chunks_of(package), self.limit)
        headers = {"messagetype": kind, "sha256": digest, "Content-Type": "application/xml"}
        with self._posted("sendEdoc", package, headers) as answer:
            return _decoded(answer, Answer[Delivery]).data.id

    def waiting(self) -> list[str]:
        listed = self._ask("getReceivedEdocList", Answer[list[Delivery]])
        return [one.id for one in listed[:LISTED]]

    def probe(self) -> int:
        return len(self.waiting())

    def fetch(self, package: str, target: IO[bytes]) -> None:
        with self._posted("getEdoc", _json({"docId": package}), {}) as answer:
            # Without the digest, a proxy's page would be stored and the package settled.
            if (
                digest_of(_body(answer), self.limit, target)
                != answer.getheader("sha256", "").lower()
            ):
                raise Away("ends.garbled")

    def settle(self, package: str, progress: Progress = "done") -> None:
        self._ask("updateStatus", Answer[object], docId=package, status=progress)

    def agencies(self) -> list[Agency]:
        return self._ask("getAgenciesList", Answer[list[Agency]])

    def sent(self) -> list[Delivery]:
        return self._ask("getSentEdocList", Answer[list[Delivery]])

    def register(self, agency: Agency) -> None:
        self._ask("registerAgency", Answer[object], **msgspec.structs.asdict(agency))

    def unregister(self, code: str) -> None:
        self._ask("deleteAgency", Answer[object], code=code)

    def units(self) -> list[Agency]:
        """Return our own entry and those of the bodies below us."""
        return self._ask("getSynchronizeUnit", Answer[list[Agency]])

    def _ask(self, operation: str, shape: type[Answer[Data]], **asked: str) -> Data:
        with self._posted(operation, _json(asked), {}) as answer:
            return _decoded(answer, shape).data

    @contextmanager
    def _posted(self, name: str, body: IO[bytes], more: dict[str, str]) -> Iterator[HTTPResponse]:
        """Follow no redirect: token and documents are for this address alone."""
        headers = self._headers | more | {"Content-Length": str(body.seek(0, SEEK_END))}
        try:
            url = _split(self.url)
            way = HTTPSConnection if url.scheme == "https" else HTTPConnection
            path = f"{quote(url.path.rstrip('/'), '/%')}/{name}?{url.query}".removesuffix("?")
            with closing(way(url.netloc, timeout=self.timeout)) as axis:
                _request(axis, path, body, headers)
                with axis.getresponse() as answer:
                    _require_success(answer, self.url)
                    yield answer
        except (OSError, HTTPException, ValueError) as failure:
            causes = (reason for kinds, reason in CAUSES if isinstance(failure, kinds))
            raise Away(next(causes, "ends.unreachable_at"), address=_shown(self.url)) from failure


def _shown(url: str) -> str:
    """Return the address without user, password and query: it goes to pages and the log."""
    address = re.split(r"[?#]", url)[0]
    if "@" in url.removeprefix(address):  # a password may hold ? or #, and a query may hold @
        return "…"
    return re.sub(r"//.*@", "//", address)


def _split(url: str) -> SplitResult:
    """The resolver would wrap a port above 65535 round, and call another one."""
    with suppress(ValueError):
        if (parts := urlsplit(url)).port != 0 and parts.hostname and parts.username is None:
            return parts
    raise Away("ends.bad_address", address=_shown(url))


def _request(axis: HTTPConnection, path: str, body: IO[bytes], headers: dict[str, str]) -> None:
    axis.connect()
    # A server that refuses a large package hangs up early; its answer still says why.
    with suppress(ConnectionError, ssl.SSLEOFError):
        axis.request("POST", path, chunks_of(body), headers)


def _require_success(answer: HTTPResponse, url: str) -> None:
    if answer.status in FINAL:
        try:
            why = _decoded(answer, Failure).error[:LONGEST_REASON]
        except (Away, OSError):
            why = f"HTTP {answer.status}"
        raise Rejected("ends.rejected", why=why)
    if answer.status in (401, 403):
        raise Away("ends.not_let_in")
    if answer.status in (404, 405):
        raise Away("ends.wrong_path", status=answer.status, address=_shown(url))
    if answer.status >= 300:
        raise Away("ends.failing", status=answer.status)


def _json(asked: dict[str, str]) -> IO[bytes]:
    return BytesIO(msgspec.json.encode(asked))


def _body(answer: HTTPResponse) -> Iterator[bytes]:
    deadline = time.monotonic() + WHOLE_SECONDS
    while chunk := answer.read1(CHUNK):
        if time.monotonic() > deadline:
            raise TimeoutError
        yield chunk


def _decoded(answer: HTTPResponse, shape: type[Data]) -> Data:
    try:
        digest_of(_body(answer), LONGEST_ANSWER, body := BytesIO())
        return msgspec.json.decode(body.getvalue(), type=shape)
    except (msgspec.DecodeError, Rejected) as wrong:
        raise Away("ends.garbled") from wrong
