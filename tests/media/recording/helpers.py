"""What `test_process.py` shares with other tests."""

import time
from pathlib import Path

from hub.meeting.media.gates import Gate, Track
from hub.meeting.media.recording import Recorded
from media.control import messages
from media.control.messages import InForce
from media.engines.interface import PublishRequest
from media.forwarding.policy import Policy
from tests.media.control.helpers import A82, Hub, a_process
from tests.media.devices import HALL, MEETING, Device, Grey, Tone, until

GATES = frozenset(Gate(A82, track, HALL) for track in (Track.VOICE, Track.FULL))
OPEN = Policy(GATES, frozenset(), Recorded("B1", (A82,)))
TWO_SECONDS = 24_000  # bytes of a voice, at aiortc's 96 kbit/s


async def speaking(hub: Hub) -> Device:
    """Return a device that sends a tone and a large picture."""
    device = Device(A82)
    asked = PublishRequest(
        meeting=MEETING,
        connection=device.connection,
        party=A82,
        tracks={"0": Track.VOICE, "1": Track.FULL},
        offer=await device.offer([Tone(440), Grey(200)]),
    )
    await device.take_answer(await hub.client.request(lambda id: messages.Publish(id, asked)))
    return device


def said(hub: Hub) -> InForce | None:
    """Return what was said last of the recording."""
    return next((one for one in reversed(hub.heard) if isinstance(one, InForce)), None)


def clock() -> int:
    """Return how far the time of day is ahead of the steady clock."""
    return (time.time_ns() - time.monotonic_ns()) // 1000


def grown(folder: Path, pattern: str, size: int, begun: frozenset[str] = frozenset()) -> list[Path]:
    """Return the files beyond a size, but for those of an earlier life."""
    new = (file for file in folder.glob(pattern) if file.name not in begun)
    return [file for file in new if file.stat().st_size > size]


async def one_life(data: Path, hub: Hub, folder: Path, begun: frozenset[str]) -> tuple[Path, Path]:
    """Record for a while, kill the process; return the newest voice and the newest film."""
    async with a_process(data) as process:
        await until(lambda: not hub.away)
        device = await speaking(hub)
        hub.client.order(MEETING, 5, OPEN, clock())
        await until(lambda: (one := said(hub)) is not None and one.recorded == "B1")
        await until(lambda: grown(folder, "voice-*", TWO_SECONDS, begun))
        await until(lambda: grown(folder, "stage-*", 20_000, begun))
        process.kill()
        await until(lambda: hub.away)
        hub.heard.clear()
        await device.close()
    return grown(folder, "voice-*", 12_000, begun)[0], grown(folder, "stage-*", 20_000, begun)[0]
