"""Tells a portal on this machine what the public sees of the session, over a local socket.

Each datagram holds the whole part and none is waited for, so a slow portal never holds up a hub.
"""

from __future__ import annotations

import asyncio
import os
import socket
from contextlib import contextmanager, suppress
from typing import TYPE_CHECKING

import msgspec

from hub.feed import BEAT_SECONDS, encode
from hub.meeting.base import HALL
from hub.meeting.eyes import Eyes
from hub.meeting.views import Look, show

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from pathlib import Path
    from typing import Any

    from hub.app.house import House

NAME = "portal-feed.sock"
LARGEST = 1 << 18


async def tell_portal(house: House) -> None:
    """Go on until cancelled. Without a portal it only looks for the socket."""
    folder = house.settings.data_dir
    while True:
        await asyncio.sleep(2 * BEAT_SECONDS)
        if os.access(folder / NAME, os.F_OK) and house.is_ready():
            with suppress(OSError), _line(folder) as (line, address):
                line.sendto(encode(_session(house)), address)


def _session(house: House) -> object:
    live = house.current()
    return show("session", Look(live.keeper.meeting, HALL, Eyes.PUBLIC)) if live else {}


async def hear_hub(folder: Path, take: Callable[[dict[str, Any]], None]) -> None:
    """Go on until cancelled."""
    loop = asyncio.get_running_loop()
    with _line(folder) as (line, address):
        (folder / NAME).unlink(missing_ok=True)
        line.bind(address)
        try:
            while True:
                take(msgspec.msgpack.decode(await loop.sock_recv(line, LARGEST)))
        finally:
            (folder / NAME).unlink(missing_ok=True)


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
