"""Send the public bulletin to a portal on this machine, over a Unix socket.

Each datagram is a whole bulletin and sending never blocks, so a slow portal cannot delay the hub.
"""

import asyncio
import os
import socket
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import TYPE_CHECKING

import msgspec

from hub.bulletin import Bulletin
from hub.feed import BEAT_SECONDS, encode
from nghitruong.app.bulletins import build_bulletin

if TYPE_CHECKING:
    from nghitruong.app.application import Application

NAME = "portal-feed.sock"
LARGEST = 1 << 18


async def send_bulletins(app: Application) -> None:
    """Send bulletins until cancelled, whenever the portal's socket exists."""
    folder = app.settings.data_dir
    while True:
        await asyncio.sleep(BEAT_SECONDS)
        if os.access(folder / NAME, os.F_OK) and app.is_ready():
            with suppress(OSError), _open_socket(folder) as (sock, address):
                sock.sendto(encode(build_bulletin(app)), address)


async def receive_bulletins(folder: Path, on_bulletin: Callable[[Bulletin], None]) -> None:
    """Receive bulletins until cancelled."""
    loop = asyncio.get_running_loop()
    with _open_socket(folder) as (sock, address):
        (folder / NAME).unlink(missing_ok=True)
        sock.bind(address)
        try:
            while True:
                _deliver(await loop.sock_recv(sock, LARGEST), on_bulletin)
        finally:
            (folder / NAME).unlink(missing_ok=True)


def _deliver(datagram: bytes, on_bulletin: Callable[[Bulletin], None]) -> None:
    with suppress(msgspec.DecodeError):  # from a hub that is not upgraded yet
        on_bulletin(msgspec.msgpack.decode(datagram, type=Bulletin))


@contextmanager
def _open_socket(folder: Path) -> Iterator[tuple[socket.socket, str]]:
    """A socket's path may have 107 bytes, so the folder is named by a descriptor."""
    descriptor = os.open(folder, os.O_PATH)
    try:
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as sock:
            sock.setblocking(False)
            yield sock, f"/proc/self/fd/{descriptor}/{NAME}"
    finally:
        os.close(descriptor)
