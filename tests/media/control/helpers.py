"""What `test_process.py` shares with other tests."""

import asyncio
import sys
from asyncio.subprocess import Process
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest

from hub.meeting.media.gates import Gate, Track
from hub.meeting.people import Party
from media.control import messages
from media.control.client import ControlClient, Notification
from media.engines.interface import (
    PublishRequest,
    SlotSpec,
    SubscribeRequest,
)
from media.forwarding.policy import Policy
from tests.media.devices import HALL, MEETING, Device, Tone
from tests.support.pace import PATIENCE
from tests.support.ports import free_port

ROOT = Path(__file__).parents[3]
A82, A1 = Party(person="A82"), Party(person="A1")
OPEN = Policy(frozenset({Gate(A82, Track.VOICE, HALL)}), frozenset({A1}))


class Hub:
    """One hub's line to the media process, and what it has heard on it."""

    def __init__(self, data: Path) -> None:
        self.heard: list[Notification] = []
        self.away = True
        self.client = ControlClient(data / "media.sock", self.heard.append, self.is_away)
        self.running = asyncio.create_task(self.client.run())

    def is_away(self, away: bool) -> None:
        self.away = away

    async def die(self) -> None:
        self.running.cancel()
        await asyncio.gather(self.running, return_exceptions=True)

    async def publish(self, device: Device, tone: int) -> Device:
        asked = PublishRequest(
            meeting=MEETING,
            connection=device.connection,
            party=device.party,
            tracks={"0": Track.VOICE},
            offer=await device.offer([Tone(tone)]),
        )
        await device.take_answer(await self.client.request(lambda id: messages.Publish(id, asked)))
        return device

    async def subscribe(self, device: Device) -> Device:
        asked = SubscribeRequest(
            meeting=MEETING,
            connection=device.connection,
            party=device.party,
            room=HALL,
            slots=(SlotSpec("audio", "stage"),),
        )
        offer = await self.client.request(lambda id: messages.Subscribe(id, asked))
        answer, known = await device.answer(offer), device.connection
        await self.client.request(lambda id: messages.Answer(id, known, answer))
        await self.client.request(lambda id: messages.Switch(id, known, 0, A82, Track.VOICE))
        return device


@pytest.fixture
def data(tmp_path: Path) -> Path:
    """A data folder whose settings name a free port on the loopback."""
    port = free_port()
    settings = f'media_hosts = ["127.0.0.1"]\nmedia_port = {port}\n'
    (tmp_path / "settings.toml").write_text(settings, encoding="utf-8")
    return tmp_path


async def started(data: Path) -> Process:
    return await asyncio.create_subprocess_exec(
        *(sys.executable, "-m", "media", "--data", str(data)),
        cwd=ROOT,
        stderr=asyncio.subprocess.PIPE,
    )


@asynccontextmanager
async def a_process(data: Path) -> AsyncIterator[Process]:
    process = await started(data)
    try:
        yield process
    finally:
        if process.returncode is None:
            process.terminate()
        await asyncio.wait_for(process.communicate(), PATIENCE)
