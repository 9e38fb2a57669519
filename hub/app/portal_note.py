"""The last bulletin on the disk, for a portal that starts while the hub is away."""

from __future__ import annotations

import asyncio
import os
import time
from contextlib import suppress
from typing import TYPE_CHECKING

import msgspec
from msgspec.structs import replace

from hub.bulletin import Bulletin
from hub.feed import encode
from hub.meeting.base import SECOND

if TYPE_CHECKING:
    from collections.abc import Callable
    from pathlib import Path

    from hub.settings import Settings

NAME = "portal-last.bin"
LOOK_SECONDS = 1.0
MINUTE = 60 * SECOND  # pages say no more of the hour


def notes_itself(settings: Settings) -> bool:
    """A portal that is apart and hears over Redis may share no folder with a hub."""
    return settings.feeds and settings.portal == "apart"


async def keep_note(folder: Path, latest: Callable[[], Bulletin | None]) -> None:
    """Go on until cancelled. Captions are never stored."""
    noted = None
    while True:
        told = latest()
        if told and (gist := replace(told, caption=None, now=told.now // MINUTE)) != noted:
            with suppress(OSError):
                await asyncio.to_thread(_write, folder, replace(told, caption=None))
                noted = gist
        await asyncio.sleep(LOOK_SECONDS)


def _write(folder: Path, told: Bulletin) -> None:
    draft = folder / f"{NAME}.new"
    with open(draft, "wb", opener=lambda path, flags: os.open(path, flags, 0o600)) as file:
        file.write(encode(told))
    draft.replace(folder / NAME)


def read_note(folder: Path) -> tuple[Bulletin, float] | None:
    """Return it with its age in seconds."""
    with suppress(OSError, msgspec.DecodeError):
        told = msgspec.msgpack.decode((folder / NAME).read_bytes(), type=Bulletin)
        return told, time.time() - (folder / NAME).stat().st_mtime
    return None
