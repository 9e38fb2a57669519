"""Machines of their own, as far as the network goes (Linux's namespaces): cables come later."""

import ctypes
import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import count
from pathlib import Path

from tests.support.machine import require

TOOLS_SECONDS = 10
NETWORK = 0x40000000  # CLONE_NEWNET
LIBRARY = ctypes.CDLL(None, use_errno=True)


class Place:
    """A machine of its own, as far as its network goes: at first it has none but itself."""

    _numbers = count()  # what is removed takes its time to go, so no name is used twice

    def __init__(self) -> None:
        self.name = f"np{os.getpid()}{next(self._numbers) % 100}"
        tool("ip", "netns", "add", self.name)
        lines(self.name, "link set lo up")

    def connect(self, other: Place, cable: str = "cable") -> None:
        """Lay a cable to another place and plug it in; nobody has an address yet."""
        lines(
            self.name,
            f"link add {cable} type veth peer name {cable} netns {other.name}",
            f"link set {cable} up",
        )
        lines(other.name, f"link set {cable} up")

    def take(self, address: str, cable: str = "cable") -> None:
        """Get an address, as DHCP gives one."""
        lines(self.name, f"address add {address} dev {cable} nodad")

    def lose(self, address: str, cable: str = "cable") -> None:
        """Lose it again."""
        lines(self.name, f"address delete {address} dev {cable}")

    @contextmanager
    def inside(self) -> Iterator[None]:
        """Let this thread, and the processes it starts, stand here while the block runs."""
        with (
            open("/proc/thread-self/ns/net", "rb") as home,
            Path("/run/netns", self.name).open("rb") as there,
        ):
            _enter(there.fileno())
            try:
                yield
            finally:
                _enter(home.fileno())

    def remove(self) -> None:
        command = ("ip", "netns", "delete", self.name)
        subprocess.run(command, capture_output=True, timeout=TOOLS_SECONDS, check=False)


@contextmanager
def places(how_many: int) -> Iterator[tuple[Place, ...]]:
    """Give so many places, or skip where nobody lets us: it takes the rights of root."""
    require("network namespaces")
    made: list[Place] = []
    try:
        made.extend(Place() for _ in range(how_many))
        yield tuple(made)
    finally:
        for place in made:
            place.remove()


def lines(place: str, *said: str) -> None:
    """Tell `ip` these lines in a place, here without one."""
    tool("ip", *(("-n", place) if place else ()), "-batch", "-", said="\n".join(said))


def at(place: str, *command: str) -> None:
    """Do something in a place."""
    tool("ip", "netns", "exec", place, *command)


def tool(*command: str, said: str = "") -> str:
    done = subprocess.run(
        command, input=said, capture_output=True, text=True, timeout=TOOLS_SECONDS, check=False
    )
    assert done.returncode == 0, f"{' '.join(command)}: {done.stderr}"
    return done.stdout


def _enter(network: int) -> None:
    if LIBRARY.setns(network, NETWORK) != 0:
        raise OSError(ctypes.get_errno(), "this place can't be entered")
