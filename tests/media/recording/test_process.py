"""Recordings survive what happens to the process that writes them, and to its disk."""

import asyncio
import sys
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest

from media.control.messages import InForce
from media.forwarding.policy import Policy
from tests.media import recorded
from tests.media.control.helpers import A1, ROOT, Hub, data
from tests.media.devices import MEETING, Device, until
from tests.media.recording.helpers import (
    GATES,
    OPEN,
    clock,
    grown,
    one_life,
    said,
    speaking,
)
from tests.support.machine import require
from tests.support.pace import PATIENCE

# a busy machine takes its time to connect devices
pytestmark = [pytest.mark.slow, pytest.mark.timeout(90)]
__all__ = ["data"]
DISK = 24 << 20


async def test_a_killed_process_leaves_what_plays_and_the_next_begins_anew(
    data: Path, loopback: None
) -> None:
    hub, folder, began = Hub(data), data / "recordings" / MEETING / "B1", time.time()
    begun: frozenset[str] = frozenset()
    for _ in range(2):
        voice, film = await one_life(data, hub, folder, begun)
        begun = frozenset(sizes_in(folder))
        heard, seen = recorded.sound(voice), recorded.pictures(film)
        assert heard.seconds > 1
        assert heard.tone(440) > 0.9
        assert len(seen) > 5
        assert all(abs(brightness - 200) < 12 for _, brightness in seen)
        assert recorded.sound(film).tone(440) > 0.9
        assert began - 1 < int(voice.name.split("-")[1]) / 1e6 < time.time()
    named = {line["file"] for line in recorded.index(folder)}
    assert named == {file.name for file in folder.iterdir()} - {"index.jsonl"}
    await hub.die()


@asynccontextmanager
async def on_a_small_disk(data: Path) -> AsyncIterator[Path]:
    """Yield the folder of recordings on a disk of its own, as the process sees it."""
    folder = data / "recordings"
    folder.mkdir()
    script = f'mount -t tmpfs -o size={DISK} tmpfs "$0" && exec "$@"'
    inside = [sys.executable, "-m", "media", "--data", str(data)]
    process = await asyncio.create_subprocess_exec(
        *("unshare", "--mount", "--user", "--map-root-user", "sh", "-c", script, str(folder)),
        *inside,
        cwd=ROOT,
    )
    try:
        yield Path(f"/proc/{process.pid}/root{folder}")
    finally:
        process.terminate()
        await asyncio.wait_for(process.wait(), PATIENCE)


@pytest.fixture
def small(data: Path) -> Path:
    """The data folder of a process that keeps 8 MB free."""
    require("user namespaces")
    with (data / "settings.toml").open("a") as settings:
        settings.write("recordings_spare_mb = 8\n")
    return data


async def test_a_full_disk_ends_the_recording_cleanly_and_nothing_else(
    small: Path, loopback: None
) -> None:
    hub = Hub(small)
    async with on_a_small_disk(small) as disk:
        await until(lambda: not hub.away)
        device, listener = await speaking(hub), await hub.subscribe(Device(A1))
        hub.client.order(MEETING, 5, Policy(GATES, frozenset({A1}), OPEN.recorded), clock())
        folder, big = disk / MEETING / "B1", disk / "something else"
        await until(lambda: grown(folder, "voice-*.opus", 12_000))
        await asyncio.to_thread(big.write_bytes, bytes(DISK - (7 << 20)))
        await until(lambda: said(hub) == InForce(MEETING, 5, "", "full"))
        sizes = sizes_in(folder)
        (voice,) = grown(folder, "voice-*", 12_000)
        assert recorded.sound(voice).tone(440) > 0.9
        await listener.hears(440)
        assert sizes_in(folder) == sizes
        big.unlink()
        await until(lambda: said(hub) == InForce(MEETING, 5, "B1"))
        await until(lambda: sizes_in(folder).keys() > sizes.keys())
        await asyncio.gather(device.close(), listener.close())
    await hub.die()


def sizes_in(folder: Path) -> dict[str, int]:
    return {file.name: file.stat().st_size for file in folder.iterdir()}
