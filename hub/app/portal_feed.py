"""Tells a portal on this machine what the public sees of the session, over a local socket.

Each datagram is a whole bulletin and none is waited for, so a slow portal never holds up a hub.
"""

from __future__ import annotations

import asyncio
import os
import socket
from contextlib import contextmanager, suppress
from typing import TYPE_CHECKING

import msgspec

from hub.app.bulletins import bulletin_of
from hub.bulletin import Bulletin
from hub.feed import BEAT_SECONDS, encode

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from pathlib import Path

    from hub.app.house import House

NAME = "portal-feed.sock"
LARGEST = 1 << 18


async def tell_portal(house: House) -> None:
    """Go on until cancelled. Without a portal it only looks for the socket."""
    folder = house.settings.data_dir
    while True:
        await asyncio.sleep(BEAT_SECONDS)
        if os.access(folder / NAME, os.F_OK) and house.is_ready():
            with suppress(OSError), _line(folder) as (line, address):
                line.sendto(encode(bulletin_of(house)), address)


async def hear_hub(folder: Path, take: Callable[[Bulletin], None]) -> None:
    """Go on until cancelled."""
    loop = asyncio.get_running_loop()
    with _line(folder) as (line, address):
        (folder / NAME).unlink(missing_ok=True)
        line.bind(address)
        try:
            while True:
                _pass_on(await loop.sock_recv(line, LARGEST), take)
        finally:
            (folder / NAME).unlink(missing_ok=True)


def _pass_on(told: bytes, take: Callable[[Bulletin], None]) -> None:
    with suppress(msgspec.DecodeError):  # from a hub that is not upgraded yet
        take(msgspec.msgpack.decode(told, type=Bulletin))


@contextmanager
def _line(folder: Path) -> Iterator[tuple[socket.socket, str]]:
    """A socket's path may have 107 bytes, so the folder is named by a descriptor."""
    held = os.open(folder, os.O_PATH)
    try:
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as line:
            line.setblocking(False)
            yield line, f"/proc/self/fd/{held}/{NAME}"
    finally:
        os.close(held)
