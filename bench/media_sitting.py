"""A hybrid sitting of 30 delegates at home and 10 rooms, then larger ones until one fails.

Everybody has a socket at a real hub, sends a voice and a small picture, and receives the speaker,
the hall's sound and the small pictures; the sitting is recorded. Every stream has the highest
rate that a page allows itself. Hub and media process share one core, the load has the other.
"""

import asyncio
import os
import sys
import time
from contextlib import AsyncExitStack
from functools import cache
from pathlib import Path
from typing import Any

import uvloop
from websockets.exceptions import WebSocketException

from bench.hybrid_crowd import Attendee, all_follow, convene, far_places, gather
from bench.machine import memory_kb, pin, places, processor_ns
from hub.meeting.media.gates import Track
from hub.meeting.speaking.floor import GiveFloorTo
from nghitruong.demo.afar.reels import LOOP, TICK, WHOLE_EVERY, Reel, Reels
from nghitruong.demo.afar.screen import MediaRejected
from nghitruong.demo.screen import SocketScreen, Unanswered
from tests.hub.meeting.sentences import CHAIR
from tests.hub.served import by_command
from tests.media.light import PICTURE
from tests.media.through_hub import a_hall, media_process, reached

HOMES, ROOMS = 30, 10
TIMES = (1, 2, 3, 4, 5, 6, 8)
SECONDS, QUICK_SECONDS, SETTLE_SECONDS, STEP_SECONDS = 10.0, 4.0, 2.0, 70.0
BITS = {Track.VOICE: 40_000, Track.THUMBNAIL: 90_000, Track.FULL: 1_250_000}
EVERY = {Track.VOICE: 1, Track.THUMBNAIL: 7, Track.FULL: 2}  # ticks: 7 and 25 pictures a second
BARS = {"sitting_lost": 0.001, "sitting_voice_ms": 100, "sitting_handover_ms": 2000}
FULL_CORE = 0.8  # from here on, bursts wait
Figures = dict[str, Any]


def measure(folder: Path, *, quick: bool) -> dict[str, object]:
    """Return each step's figures, the largest sitting within the bars, and what ended the steps."""
    steps: list[Figures] = []
    for times in TIMES[:1] if quick else TIMES:
        step: Figures = {"homes": HOMES * times, "rooms": ROOMS * times}
        uvloop.run(_try(folder / f"sitting{times}", step, QUICK_SECONDS if quick else SECONDS))
        print(step, file=sys.stderr)
        steps.append(step)
        if not holds(step):
            break
    held = [{"homes": entry["homes"], "rooms": entry["rooms"]} for entry in steps if holds(entry)]
    return {name: steps[0].get(name) for name in BARS} | {
        "bars": BARS,
        "sitting_steps": steps,
        "sitting_largest": held[-1] if held else None,
        "sitting_limit": limit(steps[-1]),
    }


def holds(step: Figures) -> bool:
    """Say whether a step was measured to its end, and within all bars."""
    return all(name in step and step[name] <= bar for name, bar in BARS.items())


def limit(step: Figures) -> str:
    """Name what a step has failed by, as far as the processes' shares of a core tell."""
    if holds(step):
        return "not reached"
    cores = step["cores"]
    if cores["load"] >= max(FULL_CORE, cores["hub"] + cores["media"]):
        return "the load generator: the servers may carry more"
    if cores["hub"] + cores["media"] >= FULL_CORE:
        busier = "hub" if cores["hub"] > cores["media"] else "media process"
        return f"the servers' core, most of it taken by the {busier}"
    missed = step.get("failed") or ", ".join(value for value in BARS if step[value] > BARS[value])
    return f"{missed}, while neither servers nor load filled a core: bursts, or a busy machine"


@cache
def reels() -> Reels:
    """Return frames of the pages' sizes; each ends with its tick, which tells when it was due."""

    def frame(track: Track, tick: int) -> bytes:
        picture = b"\x01" if tick % WHOLE_EVERY else PICTURE
        size = round(BITS[track] / 8 * TICK * EVERY[track])
        return (b"\x78" if track is Track.VOICE else picture).ljust(size - 2) + tick.to_bytes(2)

    frames = {
        track: {at: frame(track, at) for at in range(0, LOOP, EVERY[track])} for track in BITS
    }
    reel = Reel(frames, [25] * LOOP)
    return Reels(reel, reel)


async def _try(folder: Path, step: Figures, seconds: float) -> None:
    """Hold one sitting, and write into `step` whatever is measured before it ends or fails."""
    far = far_places(step["homes"], step["rooms"])
    async with a_hall(folder) as hall, AsyncExitStack() as stack:
        hall.hub.launch = by_command
        await convene(hall, far)
        desk = await hall.screen(CHAIR, "desk")
        await reached(desk)
        assert hall.hub.process is not None
        servers = {"hub": hall.hub.process.pid, "media": media_process(folder)}
        pin_servers(stack, servers)
        cores = Cores(servers)
        try:
            async with asyncio.timeout(STEP_SECONDS):
                crowd = await gather(stack, hall, far, lambda _: reels())
                step["sitting_handover_ms"] = await _handovers(desk, crowd)
                step |= await _speech(crowd, servers, seconds)
        except (OSError, MediaRejected, Unanswered, WebSocketException) as failure:
            step |= {"failed": repr(failure), "cores": cores.used()}


def pin_servers(stack: AsyncExitStack, servers: dict[str, int]) -> None:
    for process in servers.values():
        pin(process, places()[0])
    stack.callback(os.sched_setaffinity, 0, os.sched_getaffinity(0))
    os.sched_setaffinity(0, {places()[1]})


class Cores:
    """The share of a core that each server and the load have used since it was made."""

    def __init__(self, servers: dict[str, int]) -> None:
        self._processes, self._since = servers | {"load": os.getpid()}, time.monotonic_ns()
        self._before = {name: processor_ns(process) for name, process in self._processes.items()}

    def used(self) -> dict[str, float]:
        took = time.monotonic_ns() - self._since
        return {
            name: round((processor_ns(process) - self._before[name]) / took, 3)
            for name, process in self._processes.items()
        }


async def _handovers(desk: SocketScreen, crowd: list[Attendee]) -> int:
    """Call a room, then somebody at home; return the longer wait until all see and hear them."""
    longest = 0.0
    for speaker in (crowd[-1], crowd[0]):
        await asyncio.sleep(SETTLE_SECONDS)
        began = time.monotonic()
        await desk.ask(GiveFloorTo(person=speaker.place.delegate))
        await all_follow(crowd, speaker.place.party)
        longest = max(longest, time.monotonic() - began)
    return round(longest * 1000)


async def _speech(crowd: list[Attendee], servers: dict[str, int], seconds: float) -> Figures:
    """Listen to the first of the crowd for a while."""
    await asyncio.sleep(SETTLE_SECONDS)
    before, cores, began = _counted(crowd), Cores(servers), time.monotonic()
    await asyncio.sleep(seconds)
    took, used = time.monotonic() - began, cores.used()
    packets, octets, lost = (now - was for now, was in zip(_counted(crowd), before, strict=True))
    delays = _delays(crowd, began)
    return {
        "sitting_lost": round(lost / (packets + lost), 5),
        "sitting_voice_ms": round(delays[len(delays) * 99 // 100] * 1000, 1),
        "packets": round(packets / took),
        "megabits_each": round(octets * 8 / took / len(crowd) / 1e6, 2),
        "cores": used,
        "megabytes": {name: memory_kb(server) // 1024 for name, server in servers.items()},
    }


def _counted(crowd: list[Attendee]) -> list[int]:
    each = (
        (entry.packets.total(), entry.octets, entry.lost) for entry in (a.listener for a in crowd)
    )
    return [sum(column) for column in zip(*each, strict=True)]


def _delays(crowd: list[Attendee], since: float) -> list[float]:
    """Return how long after it was due each packet of the speaker's voice has come, in order."""
    player, voices = crowd[0].camera.player, [entry.listener.voice for entry in crowd[1:]]
    if player is None or any(voice[-1][0] < time.monotonic() - SETTLE_SECONDS for voice in voices):
        raise ConnectionError("somebody hears the speaker no more")
    # A timer may be a moment early: that is no delay of a whole loop.
    return sorted(
        (at - player.began - (int.from_bytes(tick) - 1) * TICK) % (LOOP * TICK) - TICK
        for voice in voices
        for at, tick in voice
        if at >= since
    )
