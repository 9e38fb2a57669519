"""Participants who are seen and heard through a real hub and the media process it looks after."""

import asyncio
import contextlib
import os
import signal
from collections.abc import AsyncIterator, Iterator
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from typing import Any, Self

from aiortc import MediaStreamTrack

from hub.auth import sessions
from hub.auth.audit import ActingUser
from hub.auth.service import Door
from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from hub.meeting.sitting.session import Plan
from hub.web.users import prefixed_cookie_name
from nghitruong.demo.afar.screen import MediaRejected, MediaScreen
from tests.hub.forked import ForkedHub
from tests.hub.served import DOORS, Hub, Told
from tests.media.devices import Device, until
from tests.support.pace import PATIENCE
from tests.support.ports import free_port

__all__ = ["MediaRejected"]
KEPT = {
    "slots",
    "levels",
    "link",
    "parted",
    "staged",
    "recording",
    "caption",
    "audibility",
    "reminded",
    "lobby",
    "in_lobby",
}


class HybridScreen(MediaScreen):
    """A screen that sends and receives; what it is told of sound and picture is kept as a part."""

    def __init__(self, *given: Any, **more: Any) -> None:
        super().__init__(*given, **more)
        self.devices: list[Device] = []

    async def _take(self, frame: Any) -> None:
        if frame["say"] in KEPT:
            self.parts[frame["say"]] = frame
        await super()._take(frame)

    async def leave(self) -> None:
        """Close the socket; the device stays."""
        await self._socket.close()
        await self.closed.wait()

    @contextlib.contextmanager
    def unplugged(self) -> Iterator[None]:
        """Read and answer nothing for a while, without closing the socket."""
        self._socket.transport.pause_reading()
        yield
        self._socket.transport.resume_reading()

    async def publish(
        self, party: Party, tracks: dict[Track, MediaStreamTrack], *, place: bool = False
    ) -> Device:
        """Send these tracks, and wait until we are connected."""
        device = self._device(party)
        offer = await device.offer(tracks.values())
        named = {str(number): track for number, track in enumerate(tracks)}
        await device.take_answer(await self.says("publish", tracks=named, sdp=offer, place=place))
        return device

    async def subscribe(self, party: Party, **places: int) -> Device:
        """Receive in so many places, and wait until we are connected."""
        device = self._device(party)
        answer = await device.answer(await self.says("subscribe", **places))
        await self.says("answer", sdp=answer)
        await until(lambda: device.pc.connectionState == "connected")
        return device

    def _device(self, party: Party) -> Device:
        self.devices.append(Device(party))
        return self.devices[-1]

    async def shows(self, **rows: list[str]) -> None:
        """Wait until its places show these parties."""
        await self.until(
            lambda parts: all(parts.get("slots", {}).get(k) == v for k, v in rows.items())
        )


class Hall:
    """A hub with its media process, and screens before it."""

    def __init__(self, folder: Path, **environment: str) -> None:
        self.port = free_port()
        more = {
            "NGHITRUONG_MEDIA": "serve",
            "NGHITRUONG_MEDIA_PORT": str(self.port),
            "NGHITRUONG_MEDIA_HOSTS": "127.0.0.1",
        }
        self.hub = Hub(folder, ForkedHub, **more | environment)
        self._stack = AsyncExitStack()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *raised: object) -> None:
        await self._stack.aclose()
        await asyncio.to_thread(self.hub.close)

    async def opens(self, planned: Plan, *script: tuple[str, Told]) -> Self:
        """Start on a session in which the script has happened, and wait for the media process."""
        self.hub.prepare(planned, *script)
        await asyncio.to_thread(self.hub.start)
        return self

    def end_session(self, person: str) -> None:
        """End everything somebody is signed in with, as the office does."""
        sessions.revoke_person(
            self.hub.doors, person, ActingUser("admin", ""), self.hub.clock.now()
        )

    def kill_media(self, share: int = 0, number: int = signal.SIGKILL) -> None:
        """Kill the media process as a power cut would, or one of several. SIGSTOP hangs it."""
        os.kill(media_process(self.hub.data, share), number)

    def cookies(self, person: str, door: Door, device: str) -> dict[str, str]:
        """Sign somebody in; over HTTPS the cookie has another name."""
        (token,) = self.hub.cookies(person, door, device).values()
        return {prefixed_cookie_name(door, secure=self.hub.url.startswith("https")): token}

    async def screen(
        self, person: str, kind: str = "tablet", device: str = "", door: Door | None = None
    ) -> HybridScreen:
        """Return a screen of somebody."""
        return await self.opened(self.cookies(person, door or DOORS[kind], device or person), kind)

    async def opened(self, cookies: dict[str, str], kind: str = "tablet") -> HybridScreen:
        """Return a screen of whoever is signed in with these cookies."""
        url = f"{self.hub.url.replace('http', 'ws')}/live?screen={kind}"
        made = HybridScreen(url, cookies, self.hub.url, ssl=self.hub.trust())
        screen = await self._stack.enter_async_context(made)
        self._stack.push_async_callback(_closed, screen)
        return screen


def media_process(data: Path, share: int = 0) -> int:
    """Return the number of the process that passes on sound and picture."""
    wanted = ["-m", "media", "--data", str(data), "--share", str(share)]
    processes = (one for one in Path("/proc").iterdir() if one.name.isdecimal())
    (found,) = (int(one.name) for one in processes if _words(one)[1:7] == wanted)
    return found


def _words(process: Path) -> list[str]:
    """Return what a process was started with, nothing if it has gone."""
    with contextlib.suppress(OSError):
        return (process / "cmdline").read_bytes().decode().split("\0")
    return []


async def _closed(screen: HybridScreen) -> None:
    for device in screen.devices:
        await device.close()


@asynccontextmanager
async def a_hall(folder: Path, **environment: str) -> AsyncIterator[Hall]:
    """Give a hub with its media process; both are stopped at the end."""
    async with Hall(folder, **environment) as hall:
        yield hall


async def reached(desk: HybridScreen) -> None:
    """Wait until the media process is there and obeys."""
    await desk.until(lambda parts: parts.get("link", {}).get("in_force", -1) >= 0, PATIENCE)
