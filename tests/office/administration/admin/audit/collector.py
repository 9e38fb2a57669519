"""Debian's rsyslog as a collector on a loopback port."""

import json
import socket
import ssl
import subprocess
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from pathlib import Path

from tests.support.pace import PATIENCE
from tests.support.ports import free_port

CONFIGURATION = """
global(
    workDirectory="{folder}"
    defaultNetstreamDriver="ossl"
    defaultNetstreamDriverCAFile="{certificate}"
    defaultNetstreamDriverCertFile="{certificate}"
    defaultNetstreamDriverKeyFile="{key}"
    parser.escape8BitCharactersOnReceive="off"
)
module(load="imtcp" streamDriver.name="ossl" streamDriver.mode="1" streamDriver.authMode="{auth}")
template(name="fields" type="string" string="%protocol-version% %syslogfacility% \
%syslogseverity-text% %timereported:::date-rfc3339% %app-name% %msgid% %msg%\\n")
ruleset(name="keep") {{ action(type="omfile" file="{folder}/received" template="fields") }}
input(type="imtcp" address="127.0.0.1" port="{port}" ruleset="keep")
*.* action(type="omfile" file="{folder}/own")
"""


class Collector:
    def __init__(self, folder: Path) -> None:
        folder.mkdir()
        self.folder = folder
        self.port = free_port()
        self.certificate, self.key = folder / "certificate.pem", folder / "key.pem"
        self._process: subprocess.Popen[bytes] | None = None
        request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=c"
        files = "-keyout", self.key, "-out", self.certificate
        command = [*request.split(), "-addext", "subjectAltName=IP:127.0.0.1", *files]
        subprocess.run(command, check=True, capture_output=True, timeout=PATIENCE)

    def start(self, auth: str = "anon") -> None:
        file = self.folder / "rsyslog.conf"
        file.write_text(CONFIGURATION.format(auth=auth, **vars(self)))
        self._process = subprocess.Popen(["rsyslogd", "-n", "-f", file, "-i", self.folder / "pid"])
        wait_until(self._listens)

    def stop(self) -> None:
        if self._process:
            self._process.terminate()
            self._process.wait(PATIENCE)

    def received(self, at_least: int) -> list[tuple[list[str], dict]]:
        """Return each message's header, as rsyslog has parsed it, and its body."""
        wait_until(lambda: len(self._lines()) >= at_least)
        parts = (line.split(" ", 6) for line in self._lines())
        return [(header, json.loads(body)) for *header, body in parts]

    def _lines(self) -> list[str]:
        file = self.folder / "received"
        return file.read_text(errors="replace").split("\n")[:-1] if file.exists() else []

    def _listens(self) -> bool:
        with (
            suppress(ConnectionRefusedError),
            socket.create_connection(("127.0.0.1", self.port), PATIENCE),
        ):
            return True
        return False


@contextmanager
def silent_collector(files: Collector, *, reads: bool) -> Iterator[bytearray]:
    """Play a collector that stays connected and never answers close_notify. Give what it read."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(files.certificate, files.key)
    received = bytearray()

    def serve() -> ssl.SSLSocket:
        connection = context.wrap_socket(listener.accept()[0], server_side=True)
        while reads and (chunk := connection.recv(1 << 16)):
            received.extend(chunk)
        return connection

    with socket.socket() as listener, ThreadPoolExecutor() as pool:
        if not reads:  # so that a small message is enough to fill it
            listener.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1)
        listener.settimeout(PATIENCE)
        listener.bind(("127.0.0.1", files.port))
        listener.listen()
        serving = pool.submit(serve)
        try:
            yield received
        finally:
            serving.result(PATIENCE).close()


def wait_until(condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.02)
