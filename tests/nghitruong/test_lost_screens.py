"""What the desk is told of lost tablets is what the end of a vote records."""

import asyncio
import json
from types import SimpleNamespace

import pytest

from hub.app.devices import DeviceKey
from hub.app.presence import UPDATE_SECONDS
from hub.bus import Bus
from hub.meeting.base import SECOND
from hub.meeting.kinds import AttendanceKind
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting, PlanSession
from hub.meeting.votes.unreached import unreached_counts
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from nghitruong.app.live import LiveMeeting
from nghitruong.app.lost_screens import LostScreens
from tests.hub.meeting.sentences import ADMIN, CHAIR, CLERK, DELEGATES, plan
from tests.hub.processor_helpers import asks, engine, kept

__all__ = ["engine"]

START = 1000 * SECOND
OPENING = (
    (ADMIN, PlanSession(plan=plan())),
    (CLERK, RecordAttendance(sitting="B1", people=DELEGATES[:60], kind=AttendanceKind.PRESENT)),
    (CHAIR, OpenSitting(sitting="B1")),
    (CLERK, PrepareVote(title="Nghị quyết")),
)


@pytest.mark.parametrize(
    ("down_until", "told", "counted"),
    [
        (0, {"lost": {"A7": START}}, {"cut_off": 1}),
        (10, {"unknown": True}, {"maybe_cut_off": 60}),
        (8, {"unknown": True}, {"maybe_cut_off": 60}),
        (7, {"lost": {"A7": START}}, {"cut_off": 1}),
    ],
    ids=["up", "down", "just back", "back"],
)
async def test_connections_are_unknown_until_the_bus_has_been_back_for_a_while(
    engine, monkeypatch, down_until, told, counted
):
    monkeypatch.setattr("hub.app.presence.UPDATE_SECONDS", UPDATE_SECONDS / 500)
    async with kept(engine) as processor:
        for number, (who, command) in enumerate(OPENING):
            receipt = await asks(processor, who, command, number)
        vote = str(receipt.number)
        await asks(processor, CHAIR, OpenVote(vote=vote), 10)
        priority = SimpleNamespace(set_voting=lambda *_: None)
        live, frames = LiveMeeting(processor, Bus("north"), None, priority), asyncio.Queue()
        monkeypatch.setattr(live.fanout, "broadcast", lambda data, _: frames.put_nowait(data))
        losses = LostScreens()
        losses.missing[1].mark_missing(DeviceKey("tablet", "A7"), "", "north", START)
        for second in range(1, 11):
            losses.update({1: live}, START + second * SECOND, bus_down=second <= down_until)
        publishing = asyncio.create_task(live.presence.run())
        frame = await frames.get()
        publishing.cancel()
        assert json.loads(frame[frame.index(b'{"') :]) == {"say": "presence", "screens": {}, **told}
        await asks(processor, CHAIR, CloseVote(vote=vote), 11)
        assert unreached_counts(processor.meeting.votes[vote]) == counted
