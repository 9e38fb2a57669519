"""Serves the simulated axis over HTTP, to this machine alone.

The three protocols are our own simple one and two "real" ones: the national axis's (`vdxp`) and a
provincial gateway's.
"""

import hmac
import socket
import sqlite3
from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import ThreadingTCPServer
from tempfile import SpooledTemporaryFile
from threading import Thread
from urllib.parse import parse_qsl

import msgspec

from hub.addresses import LOOPBACK
from hub.catalogue import text
from hub.errors import UserError
from office.papers.exchange.edxml.faults import CHUNK, LIMIT, BadPackage, require_within
from office.papers.exchange.edxml.messages import ORGAN_ID
from office.papers.exchange.ends.axis_shapes import Answer, Failure
from office.papers.exchange.ends.packages import chunks_of, digest_of
from office.papers.exchange.ends.port import SILENT_SECONDS, Rejected
from office.papers.exchange.simulator import vdxp, wire
from office.papers.exchange.simulator.faults import Faults, faults_in
from office.papers.exchange.simulator.gateway import TOKEN_PATH, Gateway
from office.papers.exchange.simulator.operations import OPERATIONS, Call
from office.papers.exchange.simulator.state import open_state
from office.papers.exchange.simulator.wire import Request, Response

REMEMBERED = 1000


class Simulator(ThreadingTCPServer):
    """Speaks all three protocols on one port. `token` is also the real protocols' secret."""

    allow_reuse_address = daemon_threads = True
    request_queue_size = 64

    def __init__(self, folder: Path, port: int = 0, token: str = "", bodies: int = 0) -> None:
        super().__init__(("127.0.0.1", port), _Handler)
        self.folder = folder
        self.token = token
        self.bodies = bodies  # generated ones in the directory
        self.secret = token or wire.SECRET
        self.gateway = Gateway(self.secret)
        self.requests = deque[Request](maxlen=REMEMBERED)  # the latest, with their bodies closed
        self.url = f"http://127.0.0.1:{self.server_address[1]}"
        self.vdxp_url = self.url + vdxp.BASE
        self.token_url = self.url + TOKEN_PATH


@contextmanager
def running(folder: Path, port: int = 0, token: str = "", bodies: int = 0) -> Iterator[Simulator]:
    """Serve in a thread until the block ends."""
    with Simulator(folder, port, token, bodies) as simulator:
        Thread(target=simulator.serve_forever, name="axis", daemon=True).start()
        try:
            yield simulator
        finally:
            with suppress(OSError):
                simulator.socket.shutdown(socket.SHUT_RDWR)  # wakes the loop at once
            simulator.shutdown()


class _Handler(BaseHTTPRequestHandler):
    server: Simulator
    protocol_version = "HTTP/1.1"
    timeout = SILENT_SECONDS
    wbufsize = CHUNK  # an early refusal leaves in one piece, before the line is reset

    def handle(self) -> None:
        """Serve one request only, and then close the connection."""
        with suppress(ConnectionError):  # the caller has left, and will ask again
            self.handle_one_request()

    def handle_expect_100(self) -> bool:
        """Send "100 Continue" at once. The kit waits for it before it sends a body."""
        super().handle_expect_100()
        self.wfile.flush()
        return True

    def finish(self) -> None:
        with suppress(ConnectionError):
            super().finish()

    def log_message(self, format: str, *args: object) -> None:
        """Log nothing, because polls would flood the terminal."""

    def do_GET(self) -> None:
        self.do_POST()

    def do_POST(self) -> None:
        """Record and answer a request, or keep the answer back if a fault says so."""
        # `self.path` would hide a doubled slash at the start.
        path, _, query = self.requestline.split()[1].partition("?")
        with SpooledTemporaryFile(CHUNK) as body:
            request = Request(self.command, path, dict(parse_qsl(query)), self.headers, body)
            self.server.requests.append(request)
            faults = faults_in(self.server.folder).of(request.operation)
            if faults.silent:
                self._wait_for_hang_up()
                return
            response = self._answer(request, faults)
        taken = request.operation == "sendEdoc" and not response.failed
        if not (faults.lose_answers and taken):
            self._send(response, faults)

    def _wait_for_hang_up(self) -> None:
        self.connection.settimeout(4 * SILENT_SECONDS)
        while self.rfile.read(CHUNK):
            pass

    def _answer(self, request: Request, faults: Faults) -> Response:
        """Return the operation's answer, once it is committed."""
        if self.headers.get("Host", "").partition(":")[0] not in LOOPBACK:  # a rebound name
            return _failure(HTTPStatus.UNAUTHORIZED)
        real = vdxp.is_for(request) or self.server.gateway.is_for(request)
        if not (real or self._has_token()):
            return _failure(HTTPStatus.UNAUTHORIZED)
        if "Transfer-Encoding" in self.headers:
            return wire.error_page(HTTPStatus.LENGTH_REQUIRED)
        try:
            self._read_body(request)
            answer = self._real_answer if real else self._own_answer
            return _outage(faults) or answer(request, faults)
        except UserError as error:
            return wire.failure(request, error, faults.variants) if real else _refusal(error)
        except (msgspec.DecodeError, ValueError) as wrong:
            if not real:
                return _failure(HTTPStatus.BAD_REQUEST, str(wrong))
            unreadable = UserError("simulator.bad_request", name=str(wrong))
            return wire.failure(request, unreadable, faults.variants)
        except OSError, sqlite3.Error:
            return _failure(HTTPStatus.SERVICE_UNAVAILABLE)

    def _real_answer(self, request: Request, faults: Faults) -> Response:
        with open_state(self.server.folder, self.server.bodies) as state:
            if vdxp.is_for(request):
                return vdxp.answer(request, state, faults, self.server.secret)
            return self.server.gateway.answer(request, state, faults)

    def _own_answer(self, request: Request, faults: Faults) -> Response:
        if request.method != "POST" or self.path not in OPERATIONS:
            return _failure(HTTPStatus.NOT_FOUND)
        digest = self.headers.get("sha256", "").lower()
        if self.path == "/sendEdoc" and digest != digest_of(chunks_of(request.body), LIMIT):
            raise ValueError("sha256")
        organ = self.headers["from"]
        kind = self.headers.get("messagetype", "")
        with open_state(self.server.folder, self.server.bodies) as state:
            state.join(organ)
            result = OPERATIONS[self.path](Call(state, faults, organ, kind, request.body))
        if isinstance(result, Path):
            return Response(result.read_bytes(), content_type="application/xml", digest=result.name)
        return Response(msgspec.json.encode(Answer(result)))

    def _has_token(self) -> bool:
        token = self.server.token
        given = self.headers.get("Authorization", "").encode()
        known = not token or hmac.compare_digest(given, f"Bearer {token}".encode())
        return known and bool(ORGAN_ID.match(self.headers.get("from", "")))

    def _read_body(self, request: Request) -> None:
        left = int(self.headers.get("Content-Length", "0"))
        require_within(left, LIMIT)
        while left > 0:
            if not (chunk := self.rfile.read(min(left, CHUNK))):
                raise ValueError("Content-Length")
            left -= request.body.write(chunk)

    def _send(self, response: Response, faults: Faults) -> None:
        """Write a response, with its body dropped or cut in half if a fault says so."""
        content = b"" if faults.empty_answers else response.content
        self.send_response(response.status)
        self.send_header("Connection", "close")
        self.send_header("Content-Type", response.content_type)
        self.send_header("Content-Length", str(len(content)))
        if response.digest:
            self.send_header("sha256", response.digest)
        self.end_headers()
        self.wfile.write(content[: len(content) // 2] if faults.cut_answers else content)


def _outage(faults: Faults) -> Response | None:
    """Return the response that simulates an outage, or None if none is set."""
    if faults.away:
        return _failure(HTTPStatus.SERVICE_UNAVAILABLE)
    if faults.proxy_page:
        return wire.error_page(HTTPStatus.BAD_GATEWAY)
    if faults.proxy_page_200:
        return wire.error_page(HTTPStatus.OK)
    return None


def _refusal(error: UserError) -> Response:
    """Answer 422 if the error is final for this package, and otherwise 503."""
    final = isinstance(error, Rejected | BadPackage)
    status = HTTPStatus.UNPROCESSABLE_ENTITY if final else HTTPStatus.SERVICE_UNAVAILABLE
    return _failure(status, text("vi", error.reason, **error.values))


def _failure(status: HTTPStatus, reason: str = "") -> Response:
    return Response(msgspec.json.encode(Failure(reason or status.phrase)), status, failed=True)
