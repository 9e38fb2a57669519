"""A PC as it comes out of the cupboard: set to UTC, without a language, without a network."""

import os
import re
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.support.clocks import Clock
from tests.support.places import Place, lines
from tests.support.servers import wait_until

ADDRESS = "10.77.0.2"
URL = f"https://{ADDRESS}:8000"
PATIENCE = 180  # seconds; nothing here judges how long something takes


class Machine:
    """It knows nothing of the sources or of our environment; every setting is the default."""

    def __init__(self, command: Path, home: Path, place: Place) -> None:
        self.command, self.home, self.place = str(command), home, place
        self.clock = Clock(home / "clock")
        self.terminal = home / "terminal"
        self.authority = home / "data/keys/authority.pem"
        bare = {"PATH": os.defpath, "HOME": str(home), "TZ": "UTC", "LC_ALL": "C"}
        strict = {"PYTHONWARNINGS": "error::DeprecationWarning"}
        # The clock is set between two commands only, and threads that wait are left in peace.
        cheap = {"FAKETIME_NO_CACHE": "0", "FAKETIME_FORCE_MONOTONIC_FIX": "0"}
        self._environment = bare | self.clock.environment() | strict | cheap

    def typed(self, line: str) -> str:
        """Type a command that has to succeed; return what it prints."""
        with self._started(line, subprocess.PIPE) as process:
            said, complained = process.communicate()
        assert process.returncode == 0, said + complained
        assert_calm(complained)
        return said

    @contextmanager
    def serving(self) -> Iterator[None]:
        """Start before the address has come, serve while the block runs, end in good order."""
        with (
            self.terminal.open("w") as out,
            self._started("serve --data data", out.fileno()) as hub,
        ):
            try:
                self.says("https://")
                self.place.take(f"{ADDRESS}/24")
                self.says(URL)
                yield
            finally:
                hub.terminate()
                hub.wait(PATIENCE)
                print(self.terminal.read_text("utf-8"))
        self.place.lose(f"{ADDRESS}/24")
        assert hub.returncode == 0
        assert_calm(self.terminal.read_text("utf-8"))

    def says(self, pattern: str) -> str:
        """Wait until the hub's terminal says something, and return it."""

        def found() -> list[str]:
            return re.findall(pattern, self.terminal.read_text("utf-8", "replace"))

        wait_until(lambda: bool(found()), PATIENCE)
        return found()[0]

    def plug_in(self, hall: Place) -> None:
        """Lay the cable to the hall's network, which has no gateway and no names."""
        self.place.connect(hall)
        # An address that IPv6 makes up a moment later would let Chromium drop what it is loading.
        lines(hall.name, "link set cable addrgenmode none", "address flush dev cable")
        hall.take("10.77.0.9/24")

    @contextmanager
    def _started(self, line: str, out: int) -> Iterator[subprocess.Popen[str]]:
        words, given = [self.command, *line.split()], self._environment
        with self.place.inside():
            process = subprocess.Popen(
                words, cwd=self.home, env=given, stdout=out, stderr=out, encoding="utf-8"
            )
        with process:
            try:
                yield process
            finally:
                process.kill()


def assert_calm(said: str) -> None:
    assert not re.search(r"Traceback|\w+Warning", said), said
