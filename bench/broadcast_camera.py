"""The hall's camera in a process of its own. It films noise, so the encoder is at its top rate."""

import asyncio
import os
from collections.abc import Iterator
from contextlib import contextmanager
from multiprocessing import get_context
from unittest.mock import patch

from av import VideoFrame

from bench.machine import pin, places
from hub.auth.service import Door
from hub.meeting.base import HALL
from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from tests.hub.meeting.sentences import TECHNICIAN
from tests.hub.served import Hub
from tests.media.devices import Grey, Tone
from tests.media.through_hub import HybridScreen, reached


class Noise(Grey):
    async def recv(self) -> VideoFrame:
        frame = await super().recv()
        frame.planes[0].update(os.urandom(frame.planes[0].buffer_size))
        return frame


@contextmanager
def filming(hub: Hub) -> Iterator[None]:
    cookies = hub.cookies(TECHNICIAN, Door.DESK)
    process = get_context("spawn").Process(target=_film, args=(hub.url, cookies))
    process.start()
    try:
        yield
    finally:
        process.kill()
        process.join()


def _film(url: str, cookies: dict[str, str]) -> None:
    async def send() -> None:
        async with HybridScreen(f"ws{url[4:]}/live?screen=desk", cookies, url) as desk:
            await reached(desk)
            tracks = {Track.VOICE: Tone(440), Track.FULL: Noise(0)}
            await desk.publish(Party(room=HALL), tracks, place=True)
            await desk.closed.wait()

    pin(os.getpid(), places()[1])
    with patch("aioice.ice.get_host_addresses", lambda **_: ["127.0.0.1"]):
        asyncio.run(send())
