"""Ask a province's server for one of the slots in which its councils run heavy jobs.

A client sends its council's name as one line. The server answers `GRANTED` when it is its turn, and
later `WANTED` if another council waits. Closing the connection frees the slot. The server may be of
another release, so this is a stable format.
"""

import socket
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from time import monotonic

from hub.settings import Settings

GRANTED, WANTED = b"G", b"W"
POLL_SECONDS = 1.0
WAIT_SECONDS = 2 * 3600.0
TURN_SECONDS = 20.0  # a job that gives way sooner would spend its turns on starting


class Slot:
    def __init__(self, connection: socket.socket) -> None:
        connection.setblocking(False)
        self._connection = connection
        self._since = monotonic()

    def is_wanted(self) -> bool:
        """Return whether the turn is over, and another council waits or the server has gone."""
        if monotonic() - self._since < TURN_SECONDS:
            return False
        try:
            self._connection.recv(1, socket.MSG_PEEK)
        except OSError as error:
            return not isinstance(error, BlockingIOError)
        return True


@contextmanager
def take_slot(settings: Settings, is_needed: Callable[[], bool]) -> Iterator[Slot | None]:
    """Wait for a slot and yield it, or None if it is no longer needed.

    Raise OSError if the server gives none.
    """
    with socket.socket(socket.AF_UNIX) as connection:
        connection.settimeout(POLL_SECONDS)
        connection.connect(settings.province_socket)
        connection.sendall(f"{settings.hub_name or settings.data_dir}\n".encode())
        yield Slot(connection) if _wait(connection, is_needed) else None


def _wait(connection: socket.socket, is_needed: Callable[[], bool]) -> bool:
    """Wait until the server grants a slot. Return False as soon as it is no longer needed."""
    deadline = monotonic() + WAIT_SECONDS
    while monotonic() < deadline:
        try:
            answer = connection.recv(1)
        except TimeoutError:
            if is_needed():
                continue
            return False
        if answer != GRANTED:
            raise ConnectionRefusedError
        return True
    raise TimeoutError
