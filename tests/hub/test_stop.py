"""A hub stops in good order, whatever its screens are about to do."""

import os
import signal
import socket
import ssl
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from websockets.frames import Opcode

from hub.auth.certificates import authority_file
from tests.hub.rude import frame, knock
from tests.hub.served import DOORS, Hub, Process, a_hub
from tests.support.pace import PATIENCE
from tests.support.ports import free_port
from tests.support.servers import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.no_cover]

WELCOME = b'"parts":{'
GOING = b"\x03\xe9"  # 1001, as a browser says whose page is left


@contextmanager
def a_screen(hub: Hub, person: str) -> Iterator[ssl.SSLSocket]:
    """Give a display's encrypted socket, of which only its user decides what is read."""
    own = ssl.create_default_context(cafile=authority_file(hub.data / "keys"))
    line = socket.create_connection(("127.0.0.1", hub.port), timeout=10)
    with own.wrap_socket(line, server_hostname="127.0.0.1") as screen:
        secure = {f"__Host-{name}": one for name, one in hub.cookies(person, DOORS["hall"]).items()}
        screen.sendall(knock(hub, secure, "hall", Origin=hub.url))
        yield screen


def until(screen: ssl.SSLSocket, awaited: bytes) -> None:
    """Read until something has been heard, and nothing after it."""
    heard = b""
    while awaited not in heard:
        more = screen.recv(4096)
        assert more, heard
        heard += more


def test_it_stops_well_beside_a_screen_that_has_said_goodbye_but_not_hung_up(
    tmp_path: Path,
) -> None:
    with a_hub(tmp_path, NGHITRUONG_TLS="true") as hub:
        hub.prepare()
        hub.start()
        with a_screen(hub, "W1") as screen:
            until(screen, WELCOME)
            screen.sendall(frame(Opcode.CLOSE, GOING))
            until(screen, frame(Opcode.CLOSE, GOING, masked=False))
            assert hub.stop() == 0


def test_ctrl_c_ends_it_without_a_word_of_an_error(tmp_path: Path) -> None:
    said = tmp_path / "said"

    def at_a_terminal(arguments: list[str], environment: dict[str, str]) -> Process:
        command = [sys.executable, "-m", "nghitruong", *arguments]
        with said.open("wb") as log:
            return subprocess.Popen(
                command, env=environment, stdout=log, stderr=log, start_new_session=True
            )

    ports = {"NGHITRUONG_MEDIA": "serve", "NGHITRUONG_MEDIA_PORT": str(free_port())}
    with a_hub(tmp_path / "data", at_a_terminal, **ports) as hub:
        hub.prepare()
        process = hub.start().process
        assert process is not None
        wait_until(lambda: "can be reached: True" in said.read_text("utf-8"), PATIENCE)
        os.killpg(process.pid, signal.SIGINT)
        assert process.wait(20) == 0
    assert "Traceback" not in said.read_text("utf-8")
