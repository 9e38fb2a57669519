"""A certificate never ends while the hub serves, and a clock that is put right is soon believed."""

import os
import ssl
import subprocess
import time
from http.client import HTTPSConnection
from pathlib import Path

import pytest

from hub.auth.certificates import authority_file
from tests.hub.served import START_SECONDS, Hub, a_hub
from tests.support.clocks import Clock
from tests.support.machine import needs
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until

pytestmark = [
    pytest.mark.slow,
    needs("libfaketime", "openssl"),
    pytest.mark.no_cover,
]
DAY = 86_400


class Tablet:
    """A device that was told once to trust the hub's authority, as it was then."""

    def __init__(self, hub: Hub, folder: Path) -> None:
        self.port, self.trusted = hub.port, folder / "trusted.pem"
        self.trusted.write_bytes(authority_file(hub.data / "keys").read_bytes())

    def trusts(self, ahead: int = 0) -> bool:
        """Say whether it takes the hub's certificate when its own clock is so far ahead."""
        at = str(int(time.time()) + ahead)
        command = ["openssl", "s_client", "-connect", f"127.0.0.1:{self.port}", "-attime", at]
        command += ["-CAfile", str(self.trusted), "-verify_ip", "127.0.0.1", "-verify_return_error"]
        told = subprocess.run(
            command, input=b"", capture_output=True, timeout=PATIENCE, check=False
        )
        return b"Verify return code: 0 (ok)" in told.stdout


def test_a_hub_serves_for_longer_than_its_certificate_lives(tmp_path: Path) -> None:
    clock = Clock(tmp_path / "clock")
    with a_hub(tmp_path / "data", None, NGHITRUONG_TLS="true", **clock.environment()) as hub:
        hub.start()
        tablet = Tablet(hub, tmp_path)
        trust = ssl.create_default_context(cafile=tablet.trusted)
        before = HTTPSConnection("127.0.0.1", hub.port, timeout=5, context=trust)
        assert opens(before)
        assert tablet.trusts()
        assert not tablet.trusts(400 * DAY)
        clock.set(400 * DAY)
        wait_until(lambda: tablet.trusts(400 * DAY), PATIENCE)
        assert opens(before), "whoever is connected stays so"
        before.close()


@pytest.mark.parametrize("ahead", [-20_000 * DAY, -500 * DAY, 2_000 * DAY])
@pytest.mark.long
def test_a_clock_that_was_wrong_at_the_first_start_is_put_right(tmp_path: Path, ahead: int) -> None:
    clock = Clock(tmp_path / "clock")
    clock.set(ahead)
    with a_hub(tmp_path / "data", None, NGHITRUONG_TLS="true", **clock.environment()) as hub:
        arguments = ["serve", "--data", str(hub.data), "--host", "127.0.0.1"]
        arguments += ["--port", str(hub.port)]
        hub.process = hub.launch(arguments, os.environ | hub.environment)
        wait_until(lambda: listens(hub.port), START_SECONDS)
        tablet = Tablet(hub, tmp_path)
        assert not tablet.trusts(300 * DAY)
        clock.set(0)
        wait_until(lambda: tablet.trusts() and tablet.trusts(300 * DAY), PATIENCE)


def opens(line: HTTPSConnection) -> bool:
    """Ask once more on a connection that is open already."""
    line.request("GET", "/healthz")
    with line.getresponse() as answer:
        return answer.read() != b"" and answer.status == 200


def listens(port: int) -> bool:
    """Say whether anybody answers there, trusted or not."""
    command = ["openssl", "s_client", "-connect", f"127.0.0.1:{port}"]
    return subprocess.run(command, input=b"", capture_output=True, timeout=PATIENCE).returncode == 0
