"""What a portal does that a hub has started: wait for a visitor, and outlive the hub a while."""

import os
import select
import stat
import sys
import tempfile
import time
from collections.abc import Callable
from threading import Event

from hub.locks import try_lock_byte
from hub.settings import Settings
from nghitruong.app import portal_lease
from nghitruong.cli.work import stop_with_the_hub

LOOK_SECONDS = 0.25


class HubWatcher:
    """A hub that stops in good order ends us by a signal. Otherwise its pipe just closes."""

    def __init__(self, settings: Settings, lease: int) -> None:
        self._settings, self._lease = settings, lease
        self.alone = False
        self._over = Event()
        self._stop: Callable[[], None] = lambda: None
        try_lock_byte(lease, portal_lease.PORTAL)
        stop_with_the_hub(self._go_on_alone)

    def visitor_comes(self, sockets: list[int]) -> bool:
        """Wait with nothing of the portal loaded, so a hall that has no visitors pays little."""
        while not self._over.is_set():
            if select.select(sockets, (), (), LOOK_SECONDS)[0]:
                return True
        return False

    def at_the_end(self, stop: Callable[[], None]) -> None:
        self._stop = stop
        if self._over.is_set():
            stop()

    def _go_on_alone(self) -> None:
        self.alone = True
        deadline = time.monotonic() + self._settings.portal_alone_seconds
        tempfile.tempdir = str(self._settings.data_dir)  # systemd has removed the hub's /tmp
        try:
            _let_go_of_pipe(sys.stderr.fileno())
            while time.monotonic() < deadline and not portal_lease.is_revoked(self._lease):
                self._over.wait(LOOK_SECONDS)
        finally:
            self._over.set()
            self._stop()


def _let_go_of_pipe(output: int) -> None:
    """Whoever reads the hub's output to its end must not wait for us."""
    if stat.S_ISFIFO(os.fstat(output).st_mode):
        os.dup2(os.open(os.devnull, os.O_WRONLY), output)
