"""A slow S3 server is waited for, and a silent one is not."""

import io
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Event, Thread

import pytest

from hub.settings import Settings
from office.kit.files.store import BucketUnavailable, open_store
from tests.office.kit.files.helpers import s3
from tests.support.pace import PATIENCE

pytestmark = pytest.mark.slow

SILENCE, PIECES, PIECE = 2, 25, bytes(40_000)


class SlowBucket(BaseHTTPRequestHandler):
    """Each transfer takes longer than the store may be silent."""

    def do_HEAD(self):
        if "silent" in self.path:
            self.server.closed.wait(PATIENCE)
        else:
            self.answer(200, PIECES * len(PIECE))

    def do_GET(self):
        self.answer(206, PIECES * len(PIECE))
        for _ in range(PIECES):
            self.server.closed.wait(SILENCE / 20)
            self.wfile.write(PIECE)

    def do_PUT(self):
        for _ in range(PIECES):
            self.server.closed.wait(SILENCE / 20)
            self.server.received += self.rfile.read(len(PIECE))
        self.answer(200, 0)

    def answer(self, status, size):
        self.send_response(status)
        self.send_header("Content-Length", str(size))
        self.send_header("Content-Range", f"bytes 0-{size - 1}/{size}")
        self.send_header("ETag", '"1"')
        self.end_headers()


def test_transfers_may_take_longer_than_a_silence(monkeypatch):
    monkeypatch.setattr("office.kit.files.s3.READ_TIMEOUT", f"{SILENCE}s")
    with ThreadingHTTPServer(("127.0.0.1", 0), SlowBucket) as server:
        server.closed, server.received = Event(), b""
        Thread(target=server.serve_forever, daemon=True).start()
        store, content = open_store(Settings(**s3(server.server_port))), PIECE * PIECES
        try:
            store.put("ab/scan", io.BytesIO(content))
            assert server.received == b"".join(store.read("ab/scan")) == content
            with pytest.raises(BucketUnavailable):
                store.put("ab/silent", io.BytesIO(content))
        finally:
            server.closed.set()
            server.shutdown()
