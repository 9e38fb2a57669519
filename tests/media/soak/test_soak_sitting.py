"""A hybrid sitting of three hours: servers and pages take no more at its end than in its middle."""

import asyncio
import os
import time
from contextlib import AsyncExitStack
from itertools import cycle, islice
from pathlib import Path

import pytest
from playwright.async_api import Page

from bench.hybrid_crowd import (
    SITTING,
    THE_HALL,
    Attendee,
    Place,
    all_follow,
    convene,
    far_places,
    gather,
)
from bench.machine import allocated_kb
from bench.media_sitting import HOMES, ROOMS
from hub.auth.service import Door
from hub.meeting.kinds import Choice
from hub.meeting.sitting.sittings import ResumeSitting, SuspendSitting
from hub.meeting.speaking.floor import EndSpeech, GiveFloorTo
from hub.meeting.state.vote_state import A_MOTION
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from nghitruong.demo.afar.reels import reels_of
from tests.hub.meeting.sentences import CHAIR
from tests.media.machines import a_machine
from tests.media.soak.growth import LEAST_SAMPLES, unexplained
from tests.media.through_hub import Hall, HybridScreen, a_hall, media_process, reached
from tests.nghitruong.demo.test_afar import enter, hall_hears, moves
from tests.pace import PATIENCE

MINUTES = float(os.environ.get("SOAK_MINUTES", "180"))
SPEECH_SECONDS = float(os.environ.get("SOAK_SPEECH_SECONDS", min(20, MINUTES / 3)))
RETURNING = 3  # in each round


class LongSitting:
    """Rounds of a vote, a break, comings and goings, and speeches from the hall and from afar."""

    def __init__(
        self, hall: Hall, desk: HybridScreen, crowd: list[Attendee], pages: dict[str, Page]
    ) -> None:
        self._hall, self._desk, self._crowd, self._pages = hall, desk, crowd, pages
        self._media = media_process(hall.hub.data)  # one that is started anew fails the soak
        self._homes = [one for one in crowd if one.place.party.person]
        rooms = [one for one in crowd if one.place.party.room]
        self._speakers = zip(cycle(rooms), cycle(self._homes))
        self._returning = cycle(reversed(crowd))

    async def round(self) -> dict[str, float]:
        """Hold one round; return what is taken during its last speech."""
        await self._vote()
        await self._break()
        for one in islice(self._returning, RETURNING):
            await one.leave()
            await one.come()
        for place in (THE_HALL, *(one.place for one in next(self._speakers))):
            await self._speech(place)
        sample = await self._sample()
        await self._desk.ask(EndSpeech(speech=self._desk.parts["floor"]["speech"]["id"]))
        return sample

    async def _vote(self) -> None:
        desk = self._desk
        await desk.ask(PrepareVote(title="Thông qua dự thảo Nghị quyết", about=A_MOTION))
        await desk.until(lambda parts: parts.get("vote", {}).get("stage") == "prepared", PATIENCE)
        vote = desk.parts["vote"]["id"]
        await desk.ask(OpenVote(vote=vote))
        ballot = CastBallot(vote=vote, choice=next(iter(Choice)))
        await asyncio.gather(*(one.screen.ask(ballot) for one in self._homes))
        await desk.ask(CloseVote(vote=vote))
        await desk.ask(DeclareResult(vote=vote))

    async def _break(self) -> None:
        await self._desk.ask(SuspendSitting(sitting=SITTING))
        await self._desk.until(lambda _: self._recording() == "off", PATIENCE)
        await asyncio.sleep(SPEECH_SECONDS / 2)  # the break itself
        await self._desk.ask(ResumeSitting(sitting=SITTING))

    def _recording(self) -> str:
        return str(self._desk.told["link"].get("recording", "off"))

    async def _speech(self, place: Place) -> None:
        await self._desk.ask(GiveFloorTo(person=place.delegate))
        await all_follow(self._crowd, place.party)
        await self._desk.until(lambda _: self._recording() == "on", PATIENCE)
        if place != THE_HALL:
            await hall_hears(self._desk, place.party.key)
            await asyncio.gather(*map(moves, self._pages.values()))
        await asyncio.sleep(SPEECH_SECONDS)  # the speech itself

    async def _sample(self) -> dict[str, float]:
        hub = self._hall.hub
        assert hub.process is not None
        sample: dict[str, float] = {"events": max(self._desk.numbers.values())}
        for name, process in (("hub", hub.process.pid), ("media", self._media)):
            sample[f"{name} KB"] = allocated_kb(process)
            sample[f"{name} descriptors"] = len(os.listdir(f"/proc/{process}/fd"))
        for name, page in self._pages.items():
            sample |= {f"{name} {kind}": held for kind, held in (await held_by(page)).items()}
        return sample


async def held_by(page: Page) -> dict[str, float]:
    line = await page.context.new_cdp_session(page)
    await line.send("HeapProfiler.collectGarbage")
    heap, dom = await line.send("Runtime.getHeapUsage"), await line.send("Memory.getDOMCounters")
    await line.detach()
    kilobytes = heap["usedSize"] // 1024
    return {"heap KB": kilobytes, "nodes": dom["nodes"], "listeners": dom["jsEventListeners"]}


@pytest.mark.soak
@pytest.mark.usefixtures("bundled")
@pytest.mark.timeout(MINUTES * 60 + 900)
async def test_three_hours_of_a_hybrid_sitting_leave_nothing_behind(tmp_path: Path) -> None:
    in_browser, *others = far_places(HOMES, ROOMS)
    opening = a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi")
    async with opening as hall, a_machine(camera=True) as pc, AsyncExitStack() as stack:
        await convene(hall, [in_browser, *others])
        desk = await hall.screen(CHAIR, "desk")
        await reached(desk)
        crowd = await gather(stack, hall, others, reels_of)
        wall = await pc.open(hall, "/display", "W1", Door.WALL, (1920, 1080))
        await wall.mouse.click(9, 9)
        home = await pc.open(hall, "/tablet", in_browser.person, Door.SEAT)
        await enter(home)
        sitting = LongSitting(hall, desk, crowd, {"wall": wall, "home": home})
        samples: list[dict[str, float]] = []
        ends = time.monotonic() + MINUTES * 60
        while time.monotonic() < ends or len(samples) < LEAST_SAMPLES:
            samples.append(await sitting.round())
            print(samples[-1])
    assert unexplained(samples) == {}


def test_growth_is_found_unless_the_journal_explains_it() -> None:
    each_round = {"events": 50, "hub KB": 49, "media KB": 49, "home nodes": 1, "wall nodes": 0}
    samples = [{name: 1e3 + by * at for name, by in each_round.items()} for at in range(150)]
    assert set(unexplained(samples)) == {"media KB", "home nodes"}
