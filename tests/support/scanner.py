"""Virus scanners for tests: ClamAV's daemon with one signature, and a quick imitation of it.

PYTEST_DONT_REWRITE: tests import this module, which is also a plugin.
"""

import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from socketserver import StreamRequestHandler, ThreadingUnixStreamServer
from threading import Thread

import pytest
from msgspec.structs import replace

from tests.support.machine import require
from tests.support.pace import PATIENCE

MARK = b"%made-up-harm-for-a-test"
VIRUS = "MadeUp"


@contextmanager
def clamd() -> Iterator[str]:
    """Run the real daemon, and yield its socket."""
    require("clamd")
    with tempfile.TemporaryDirectory() as name:  # a socket's path must be short
        folder = Path(name)
        (folder / "own.ndb").write_text(f"{VIRUS}:0:*:{MARK.hex()}\n")
        said = (
            f"LocalSocket {name}/s\nDatabaseDirectory {name}\nStreamMaxLength 1M\nForeground yes\n"
        )
        (folder / "conf").write_text(said)
        command = ["stdbuf", "-oL", "/usr/sbin/clamd", "-c", folder / "conf"]
        with subprocess.Popen(command, stdout=subprocess.PIPE) as daemon:
            try:
                assert any(b"Self checking" in line for line in daemon.stdout)
                yield f"{name}/s"
            finally:
                daemon.kill()


class _Scan(StreamRequestHandler):
    timeout = PATIENCE

    def handle(self) -> None:
        content = self.rfile.read(len(b"zINSTREAM\0"))
        while length := int.from_bytes(self.rfile.read(4)):
            content += self.rfile.read(length)
        verdict = f"{VIRUS} FOUND" if MARK in content else "OK"
        self.wfile.write(f"stream: {verdict}\0".encode())


@contextmanager
def imitation() -> Iterator[str]:
    """Serve clamd's protocol in a thread, and yield the socket."""
    with (
        tempfile.TemporaryDirectory() as name,
        ThreadingUnixStreamServer(f"{name}/s", _Scan) as server,
    ):
        Thread(target=server.serve_forever, args=[0.01]).start()
        try:
            yield f"{name}/s"
        finally:
            server.shutdown()


def use_scanner(backoffice, address: str) -> None:
    """Have a test's office, with its pages and jobs, use the scanner at this socket."""
    backoffice.set(clamd_socket=address)
    backoffice.app.state.site = replace(backoffice.app.state.site, auth=backoffice.doors)


@pytest.fixture(params=[imitation, pytest.param(clamd, marks=pytest.mark.slow)])
def scanner(request: pytest.FixtureRequest) -> Iterator[str]:
    """Yield the socket of each kind of scanner."""
    with request.param() as address:
        yield address
