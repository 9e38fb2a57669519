"""No clock closes a vote during which ballots could not be taken, whenever that began and ended."""

import asyncio
from contextlib import AsyncExitStack, asynccontextmanager
from itertools import combinations, count
from types import SimpleNamespace

import pytest

from db.engine import live_engine
from db.faults import StorageFault
from db.tables import live as live_tables
from hub import timers
from hub.bus import Bus, Topic
from hub.clock import Clock
from hub.errors import UserError
from hub.meeting.base import SECOND, CommandContext
from hub.meeting.kinds import AttendanceKind, Choice, Form, VoteStage
from hub.meeting.personnel.sheet_ballots import DropSheet
from hub.meeting.personnel.sheet_setup import PrepareRating
from hub.meeting.rules.settings import Settings
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting, PlanSession
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.secret_ballots import DropSecretBallot
from hub.meeting.votes.vote_end import ContinueVote
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from hub.processor import MeetingProcessor
from hub.storage_monitor import StorageMonitor
from nghitruong.app import live
from tests.hub.meeting.personnel.ratings import RATED, office_holders
from tests.hub.meeting.sentences import ADMIN, CHAIR, CLERK, DELEGATES, START, plan
from tests.support.pace import PATIENCE

SECONDS = 30
FORMS = {
    "named": (
        PrepareVote(title="Nghị quyết", seconds=SECONDS),
        lambda vote: CastBallot(vote=vote, choice=Choice.FOR),
    ),
    "secret": (
        PrepareVote(title="Nghị quyết", form=Form.SECRET, seconds=SECONDS),
        lambda vote: DropSecretBallot(vote=vote, choice=Choice.FOR),
    ),
    "sheet": (
        PrepareRating(title=RATED, persons=office_holders(2), form=Form.SECRET, seconds=SECONDS),
        lambda vote: DropSheet(vote=vote, marks="hc"),
    ),
}
MOMENTS = (0.1, 15, 29.93, 30, 30.38, 31.2, 33.5)  # the grace ends at 31
OUTAGES = [(start, end) for start, end in combinations(MOMENTS, 2) if start < SECONDS]
ids = count(1)


class SetClock(Clock):
    at = START

    def steady(self):
        return self.at


class Server:
    """One hub with a disk of its own. It hears the hubs whose `listeners` it is among."""

    def __init__(self, engine, clock):
        self.storage, self.listeners, self.changed = StorageMonitor(), [], asyncio.Event()
        self.processor = MeetingProcessor(
            1, engine, clock, lambda *_: None, poll_interval=lambda: 0.002, storage=self.storage
        )
        self.processor.load()
        bus, priority = Bus("hub"), SimpleNamespace(set_voting=lambda *_: None)
        bus.send = self._send
        self.live = live.LiveMeeting(self.processor, bus, None, priority)
        self.processor.on_commit(lambda *_: self.changed.set())

    def _send(self, topic, _body):
        for other in self.listeners if topic is Topic.OUTAGE else ():
            other.live.note_outage_elsewhere()

    @property
    def vote(self):
        return next(iter(self.processor.meeting.votes.values()), None)

    def set_disk(self, fault):
        self.storage.disk = fault
        self.live.send_heartbeat()

    async def ask(self, who, command):
        """Return the reason for a refusal, or nothing."""
        context = CommandContext(who, self.processor.clock.now())
        try:
            await self.processor.execute(context, f"{next(ids):032x}", command)
        except UserError as error:
            return error.reason
        return ""

    async def until(self, holds):
        async with asyncio.timeout(PATIENCE):
            while not (self.vote and holds(self.vote)):
                self.changed.clear()
                await self.changed.wait()
        return self.vote

    async def clock_stopped(self):
        return await self.until(lambda vote: vote.interrupted_at or vote.closed_at)


class Hall:
    def __init__(self, engine):
        self.engine, self.clock = engine, SetClock()

    def go_to(self, second):
        self.clock.at = START + round(second * SECOND)

    @asynccontextmanager
    async def server(self, *, alone=True, disk=None):
        server = Server(self.engine, self.clock)
        server.storage.disk = disk
        task = asyncio.create_task(server.live.run(alone=alone))
        try:
            await asyncio.wait_for(server.live.started.wait(), PATIENCE)
            yield server
        finally:
            task.cancel()
            await asyncio.wait([task])
            server.processor.close()

    async def open_vote(self, server, form="named"):
        prepare, ballot = FORMS[form]
        here = RecordAttendance(sitting="B1", people=DELEGATES[:60], kind=AttendanceKind.PRESENT)
        for who, command in (
            (ADMIN, PlanSession(plan=plan(settings=Settings(secret_electronic=True)))),
            (CLERK, here),
            (CHAIR, OpenSitting(sitting="B1")),
            (CLERK, prepare),
        ):
            assert not await server.ask(who, command)
        assert not await server.ask(CHAIR, OpenVote(vote=server.vote.id))
        return ballot(server.vote.id)


@pytest.fixture
def hall(tmp_path, monkeypatch):
    monkeypatch.setattr(timers, "MAX_WAIT_SECONDS", 0.002)
    monkeypatch.setattr(timers, "RETRY_SECONDS", 0.002)
    monkeypatch.setattr("hub.app.box_counter.finalize_boxes", lambda *_: [])
    engine = live_engine(tmp_path)
    live_tables.create_all(engine)
    yield Hall(engine)
    engine.dispose()


@pytest.mark.parametrize(
    "form", ["named", *(pytest.param(it, marks=pytest.mark.slow) for it in ("secret", "sheet"))]
)
@pytest.mark.parametrize(("start", "end"), OUTAGES)
async def test_the_chair_decides_and_a_waiting_ballot_counts(hall, form, start, end):
    async with hall.server() as server:
        ballot = await hall.open_vote(server, form)
        hall.go_to(start)
        server.set_disk(StorageFault.FULL)
        assert await server.ask("A5", ballot) == "disk_full"
        hall.go_to(end)
        server.set_disk(None)
        refusal = await server.ask("A5", ballot)
        assert refusal == ("" if end < SECONDS else "vote_interrupted")
        hall.go_to(40)
        vote = await server.clock_stopped()
        assert vote.stage is VoteStage.OPEN

        assert not await server.ask(CHAIR, ContinueVote(vote=vote.id))
        assert not (refusal and await server.ask("A5", ballot))
        hall.go_to(80)
        vote = await server.clock_stopped()
        assert (vote.closed_by, [*vote.ballots, *vote.given]) == ("clock", ["A5"])


async def test_an_outage_before_the_vote_leaves_its_clock_alone(hall):
    async with hall.server() as server:
        server.set_disk(StorageFault.FULL)
        server.set_disk(None)
        ballot = await hall.open_vote(server)
        hall.go_to(30.5)
        assert await server.ask("A5", ballot) == "vote_too_late"
        hall.go_to(31)
        assert (await server.clock_stopped()).closed_by == "clock"


async def test_a_hub_that_slept_leaves_the_decision_to_the_chair(hall):
    async with hall.server() as server:
        ballot = await hall.open_vote(server)
        server.processor.outages._uptime._offset += 35 * 10**9
        hall.go_to(35)
        assert await server.ask("A5", ballot) == "vote_interrupted"
        assert (await server.clock_stopped()).stage is VoteStage.OPEN


async def test_a_hub_that_restarts_on_a_full_disk_stops_the_clock_once_it_can(hall):
    async with hall.server() as server:
        ballot = await hall.open_vote(server)
    hall.go_to(5)
    async with hall.server(disk=StorageFault.FULL) as server:
        assert await server.ask("A5", ballot) == "disk_full"
        server.set_disk(None)
        assert (await server.clock_stopped()).left == SECONDS * SECOND


@pytest.mark.parametrize(("has_bus", "recovers"), [(True, False), (True, True), (False, True)])
async def test_a_healthy_hub_does_not_close_a_vote_that_another_missed(hall, has_bus, recovers):
    async with AsyncExitStack() as stack:
        failing = await stack.enter_async_context(hall.server())
        await hall.open_vote(failing)
        healthy = await stack.enter_async_context(hall.server(alone=False))
        failing.listeners = [healthy] * has_bus
        hall.go_to(10)
        failing.set_disk(StorageFault.FULL)
        if recovers:
            failing.set_disk(None)
        hall.go_to(SECONDS)
        assert (await healthy.clock_stopped()).stage is VoteStage.OPEN
