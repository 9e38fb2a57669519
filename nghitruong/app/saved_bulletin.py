"""Save the last bulletin on disk, for a portal that starts while the hub is down."""

import asyncio
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

import msgspec
from msgspec.structs import replace

from hub import atomic
from hub.bulletin import Bulletin
from hub.feed import encode
from hub.meeting.base import SECOND
from hub.settings import Settings

NAME = "portal-last.bin"
POLL_SECONDS = 1.0
MINUTE = 60 * SECOND  # pages show times only to the minute


def portal_saves_bulletin(settings: Settings) -> bool:
    """A separate portal that is fed over Redis may share no folder with a hub."""
    return settings.feeds and settings.portal == "apart"


async def save_bulletins(folder: Path, latest: Callable[[], Bulletin | None]) -> None:
    """Save each changed bulletin until cancelled. Captions are never stored."""
    saved = None
    while True:
        bulletin = latest()
        if (
            bulletin
            and (comparable := replace(bulletin, caption=None, now=bulletin.now // MINUTE)) != saved
        ):
            with suppress(OSError):
                await asyncio.to_thread(_write, folder, replace(bulletin, caption=None))
                saved = comparable
        await asyncio.sleep(POLL_SECONDS)


def _write(folder: Path, bulletin: Bulletin) -> None:
    draft = folder / f"{NAME}.new"
    atomic.write(folder / NAME, encode(bulletin), mode=0o600, sync=False, temporary=draft)


def read_saved_bulletin(folder: Path) -> tuple[Bulletin, float] | None:
    """Return the saved bulletin and its age in seconds."""
    with suppress(OSError, msgspec.DecodeError):
        bulletin = msgspec.msgpack.decode((folder / NAME).read_bytes(), type=Bulletin)
        return bulletin, time.time() - (folder / NAME).stat().st_mtime
    return None
