"""Serves the simulated axis over HTTP, to this machine alone."""

import hmac
import shutil
import socket
import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler
from io import SEEK_END, BytesIO
from pathlib import Path
from socketserver import ThreadingTCPServer
from tempfile import SpooledTemporaryFile
from threading import Thread
from typing import IO

import msgspec

from hub.addresses import LOOPBACK
from hub.catalogue import text
from hub.meeting.base import Refused
from office.exchange.edxml.faults import CHUNK, LIMIT, BadPackage, require_within
from office.exchange.edxml.messages import ORGAN_ID
from office.exchange.ends.axis import SILENT_SECONDS, Answer, Failure
from office.exchange.ends.packages import digest_of
from office.exchange.ends.port import Rejected
from office.exchange.simulator.faults import Faults, faults_in
from office.exchange.simulator.operations import OPERATIONS, Call
from office.exchange.simulator.state import opened


class Simulator(ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True
    request_queue_size = 64

    def __init__(self, folder: Path, port: int = 0, token: str = "") -> None:
        super().__init__(("127.0.0.1", port), _Handler)
        self.folder, self.token = folder, token
        self.url = f"http://127.0.0.1:{self.server_address[1]}"


@contextmanager
def running(folder: Path, port: int = 0, token: str = "") -> Iterator[Simulator]:
    """Serve in a thread until the block ends."""
    with Simulator(folder, port, token) as simulator:
        Thread(target=simulator.serve_forever, name="axis", daemon=True).start()
        try:
            yield simulator
        finally:
            with suppress(OSError):
                simulator.socket.shutdown(socket.SHUT_RDWR)  # wakes the loop at once
            simulator.shutdown()


class _Turned(Exception):
    def __init__(self, status: HTTPStatus) -> None:
        self.status = status


class _Handler(BaseHTTPRequestHandler):
    server: Simulator
    timeout = SILENT_SECONDS
    wbufsize = CHUNK  # an early refusal leaves in one piece, before the line is reset

    def handle(self) -> None:
        with suppress(ConnectionError):  # the caller has left, and will ask again
            super().handle()

    def finish(self) -> None:
        with suppress(ConnectionError):
            super().finish()

    def log_message(self, format: str, *args: object) -> None:
        """Polls would flood the terminal."""

    def do_POST(self) -> None:
        try:
            faults = faults_in(self.server.folder)
            result = self._result(faults)
        except _Turned as turned:
            self._fail(turned.status)
        except (Rejected, BadPackage) as bad:
            self._fail(HTTPStatus.UNPROCESSABLE_ENTITY, text("vi", bad.reason, **bad.values))
        except Refused as busy:
            self._fail(HTTPStatus.SERVICE_UNAVAILABLE, text("vi", busy.reason, **busy.values))
        except (msgspec.DecodeError, ValueError) as wrong:
            self._fail(HTTPStatus.BAD_REQUEST, str(wrong))
        except (OSError, sqlite3.Error):
            self._fail(HTTPStatus.SERVICE_UNAVAILABLE)
        else:
            if isinstance(result, Path):
                self._send(HTTPStatus.OK, result.open("rb"), result.name)
            elif not (faults.lose_answers and self.path == "/sendEdoc"):
                self._send(HTTPStatus.OK, BytesIO(msgspec.json.encode(Answer(result))))

    def _result(self, faults: Faults) -> object:
        """Return the operation's result, once it is committed."""
        organ = self._caller()
        if self.path not in OPERATIONS:
            raise _Turned(HTTPStatus.NOT_FOUND)
        if faults.away:
            raise _Turned(HTTPStatus.SERVICE_UNAVAILABLE)
        with SpooledTemporaryFile(CHUNK) as body:
            digest = digest_of(self._body(), LIMIT, body)
            if self.path == "/sendEdoc" and digest != self.headers.get("sha256", "").lower():
                raise ValueError("sha256")
            with opened(self.server.folder) as state:
                state.join(organ)
                kind = self.headers.get("messagetype", "")
                return OPERATIONS[self.path](Call(state, faults, organ, kind, body))

    def _caller(self) -> str:
        organ, token = self.headers.get("from", ""), self.server.token
        given = self.headers.get("Authorization", "").encode()
        known = not token or hmac.compare_digest(given, f"Bearer {token}".encode())
        local = self.headers.get("Host", "").partition(":")[0] in LOOPBACK  # not a rebound name
        if not (known and local and ORGAN_ID.match(organ)):
            raise _Turned(HTTPStatus.UNAUTHORIZED)
        return organ

    def _body(self) -> Iterator[bytes]:
        left = int(self.headers.get("Content-Length", "0"))
        require_within(left, LIMIT)
        while left > 0 and (chunk := self.rfile.read(min(left, CHUNK))):
            left -= len(chunk)
            yield chunk

    def _fail(self, status: HTTPStatus, why: str = "") -> None:
        self._send(status, BytesIO(msgspec.json.encode(Failure(why or status.phrase))))

    def _send(self, status: HTTPStatus, body: IO[bytes], digest: str = "") -> None:
        with body:
            self.send_response(status)
            self.send_header("Content-Type", "application/xml" if digest else "application/json")
            self.send_header("Content-Length", str(body.seek(0, SEEK_END)))
            if digest:
                self.send_header("sha256", digest)
            self.end_headers()
            body.seek(0)
            shutil.copyfileobj(body, self.wfile)
