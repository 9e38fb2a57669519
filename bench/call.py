"""An online meeting of twelve cameras, each watching and hearing the eleven others.

Everybody has a socket at a real hub and sends at the highest rates that the call's page allows.
Hub and media process share one core, the load has the other. Nothing is decoded. A packet's delay
runs from when it was due to be sent, so it includes the load generator's own lateness.
"""

import asyncio
import math
import sys
import time
from contextlib import AsyncExitStack
from pathlib import Path

import uvloop

from bench.hybrid_crowd import Listener
from bench.machine import memory_kb
from bench.media_sitting import Cores, Figures, pin_servers
from bench.rounds import BUSY_MOST, Invalid, Unable
from hub.auth.service import Door
from hub.meeting.media.call import JoinCall, RecordCall
from hub.meeting.media.gates import Track
from hub.meeting.rules.settings import Settings
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.state.host_state import Host
from media.transport import srtp
from media.transport.sdp import OPUS_PAYLOAD_TYPE, VP8_PAYLOAD_TYPE, kind_of
from nghitruong.demo.afar.connection import FEEDBACK
from nghitruong.demo.afar.player import TRACKS, Player
from nghitruong.demo.afar.reels import LOOP, TICK, WHOLE_EVERY, Reel, Reels
from nghitruong.demo.afar.screen import MediaScreen
from tests.hub.meeting.sentences import CHAIR, plan
from tests.hub.served import by_command
from tests.media.devices import until
from tests.media.light import PICTURE
from tests.media.through_hub import Hall, a_hall, media_process

CAMERAS = 12
SECONDS = 30.0
QUICK_SECONDS = 5.0
SETTLE_SECONDS = 2.0  # a packet that takes longer may count as lost
# As in delegate_ui/src/call/call.ts. Only a recording asks for the large picture.
PLACES = {"stage": 0, "voices": 23, "faces": 16, "screen": 1}
BITS = {Track.VOICE: 40_000, Track.THUMBNAIL: 300_000, Track.FULL: 1_250_000}
RATES = {Track.VOICE: 50, Track.THUMBNAIL: 15, Track.FULL: 25}
BARS = {"lost": 0.001, "voice_p99_ms": 100, "video_p99_ms": 150, "server_core": 0.8}
STAMP = 8  # bytes at a packet's end: when it was due, in microseconds


class Window:
    """Counts the packets that were due in one period."""

    def __init__(self) -> None:
        self.begin(0)

    def begin(self, seconds: float) -> None:
        now = time.monotonic()
        self.period = range(int((now + TICK) * 1e6), int((now + TICK + seconds) * 1e6))
        self.sent = 0
        self.octets = 0
        self.delays: dict[int, list[int]] = {OPUS_PAYLOAD_TYPE: [], VP8_PAYLOAD_TYPE: []}


class StampingPlayer(Player):
    def __init__(self, window: Window) -> None:
        super().__init__(_reels())
        self._window = window
        self._due = 0

    def _send_tick(self, tick: int) -> None:
        self._due = int((self.began + tick * TICK) * 1e6)
        super()._send_tick(tick)

    def seal(self, packet: bytes) -> None:
        watched = int.from_bytes(packet[8:12]) != self.ssrc(TRACKS.index(Track.FULL))
        self._window.sent += watched and self._due in self._window.period
        super().seal(packet + self._due.to_bytes(STAMP))


class TimingListener(Listener):
    def __init__(self, offer: str, window: Window) -> None:
        super().__init__(offer)
        self._window = window

    @property
    def streams(self) -> int:
        return len(self._last)

    def take(self, keys: srtp.SrtpSession, data: bytes) -> None:
        if data[1] in FEEDBACK or not (opened := keys.unprotect(data)):
            return
        self._last[int.from_bytes(data[8:12])] = int.from_bytes(data[2:4])
        due = int.from_bytes(opened[-STAMP:])
        if due in self._window.period:
            self._window.octets += len(data)
            self._window.delays[data[1] & 0x7F].append(time.monotonic_ns() // 1000 - due)


def _reels() -> Reels:
    def frames(track: Track) -> dict[int, bytes]:
        count = math.ceil(WHOLE_EVERY * RATES[track] / RATES[Track.VOICE])
        size = round(BITS[track] / 8 * WHOLE_EVERY * TICK / count)
        if track is Track.VOICE:
            return dict.fromkeys(range(LOOP), b"\x78".ljust(size))
        offsets = {number * WHOLE_EVERY // count for number in range(count)}
        ticks = (tick for tick in range(LOOP) if tick % WHOLE_EVERY in offsets)
        return {tick: (b"\x01" if tick % WHOLE_EVERY else PICTURE).ljust(size) for tick in ticks}

    reel = Reel({track: frames(track) for track in TRACKS}, [25] * LOOP)
    return Reels(reel, reel)


def measure(folder: Path, *, quick: bool) -> dict[str, object]:
    """Return the figures of the call, and under `recorded` those while it is recorded."""
    plain, recorded = uvloop.run(_meet(folder / "call", QUICK_SECONDS if quick else SECONDS))
    figures = plain | {"cameras": CAMERAS, "recorded": recorded, "bars": BARS}
    if max(plain["cores"]["load"], recorded["cores"]["load"]) > BUSY_MOST:
        raise Invalid("the load client was over 90 % busy", figures)
    return figures


async def _meet(folder: Path, seconds: float) -> tuple[Figures, Figures]:
    host = Host(online=True, instant=True, organizer=CHAIR)
    people = [CHAIR, *(f"A{10 + number}" for number in range(CAMERAS - 1))]
    window = Window()
    async with a_hall(folder) as hall, AsyncExitStack() as stack:
        hall.hub.launch = by_command
        planned = plan(host=host, settings=Settings(record_sittings=False))
        await hall.opens(planned, (CHAIR, OpenSitting(sitting="B1")))
        screens = [await stack.enter_async_context(_screen(hall, person)) for person in people]
        chair = screens[0]
        await until(lambda: chair.told.get("link", {}).get("in_force", -1) >= 0)
        assert hall.hub.process is not None
        servers = {"hub": hall.hub.process.pid, "media": media_process(folder)}
        pin_servers(stack, servers)
        devices = [await _join(stack, screen, window) for screen in screens]
        await until(lambda: all(one.streams == 2 * (CAMERAS - 1) for _, one in devices))
        plain = await _observe(window, servers, seconds)
        await chair.ask(RecordCall(on=True))
        devices[0][0].large = True
        await until(lambda: chair.told.get("recording", {}).get("on"))
        return plain, await _observe(window, servers, seconds)


def _screen(hall: Hall, person: str) -> MediaScreen:
    return hall.hub.screen_of(MediaScreen, hall.hub.cookies(person, Door.DESK), "call", session="1")


async def _join(
    stack: AsyncExitStack, screen: MediaScreen, window: Window
) -> tuple[Player, TimingListener]:
    await screen.ask(JoinCall())
    player = StampingPlayer(window)
    stack.push_async_callback(player.bye)
    offer = player.offer([kind_of(track) for track in TRACKS])
    await player.connect(await screen.says("publish", tracks=dict(enumerate(TRACKS)), sdp=offer))
    offer = await screen.says("subscribe", **PLACES)
    listener = TimingListener(offer, window)
    stack.push_async_callback(listener.bye)
    await screen.says("answer", sdp=listener.answer(offer))
    await listener.connect(offer)
    for work in (player.play(), listener.attend()):
        stack.callback(asyncio.create_task(work).cancel)
    return player, listener


async def _observe(window: Window, servers: dict[str, int], seconds: float) -> Figures:
    await asyncio.sleep(SETTLE_SECONDS)
    window.begin(seconds)
    cores = Cores(servers)
    await asyncio.sleep(seconds)
    used = cores.used()
    await asyncio.sleep(SETTLE_SECONDS)
    if not all(window.delays.values()):
        raise Unable("nothing arrives")
    received = sum(map(len, window.delays.values()))
    delivered = received / (window.sent * (CAMERAS - 1))
    figures: Figures = {
        "server_core": round(used["hub"] + used["media"], 3),
        "delivered": round(delivered, 5),
        "lost": round(1 - delivered, 5),
        "packets": round(received / seconds),
        "megabits_each": round(window.octets * 8 / seconds / CAMERAS / 1e6, 2),
        "cores": used,
        "megabytes": {name: memory_kb(server) // 1024 for name, server in servers.items()},
    }
    for name, kind in {"voice": OPUS_PAYLOAD_TYPE, "video": VP8_PAYLOAD_TYPE}.items():
        delays = sorted(window.delays[kind])
        for percent in (50, 99):
            figures[f"{name}_p{percent}_ms"] = round(delays[len(delays) * percent // 100] / 1e3, 1)
    print(figures, file=sys.stderr)
    return figures
