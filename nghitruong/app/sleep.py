"""A council that sleeps while nobody uses it, and the file that says when it must not.

The file outlasts a crash or a power cut, so the province's server starts such a hub unasked.
"""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from hub.bulletin import Bulletin, Sitting
from hub.clock import machine_time
from nghitruong.app.saved_bulletin import read_saved_bulletin

SITTING_FILE = "sitting"
POLL_SECONDS = 0.25


def is_sitting(data_dir: Path) -> bool:
    return (data_dir / SITTING_FILE).exists()


async def mark_sittings(data_dir: Path, in_sitting: Callable[[], bool]) -> None:
    """Keep the file in place during a sitting, until cancelled."""
    file = data_dir / SITTING_FILE
    marked = None
    while True:
        if (sitting := in_sitting()) != marked:
            with suppress(OSError):
                await asyncio.to_thread(file.touch if sitting else lambda: file.unlink(True))
                marked = sitting
        await asyncio.sleep(POLL_SECONDS)


def bulletin_between_sittings(data_dir: Path) -> Bulletin | None:
    """Return what a sleeping hub would tell its portal. During a sitting, silence is a fault."""
    if is_sitting(data_dir):
        return None
    last, _ = read_saved_bulletin(data_dir) or (Bulletin(), 0)
    sitting = Sitting(last.sitting.council, "none", mark=last.sitting.mark)
    return Bulletin(machine_time(), last.session, sitting)
