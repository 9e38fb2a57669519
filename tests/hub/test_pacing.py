"""A paced update waits for the acknowledgements of a burst, but not for ever."""

import asyncio
from itertools import count

import pytest

from hub import fanout
from hub.fanout import Fanout
from hub.meeting.kinds import Choice
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.ballots import BallotCast
from tests.pace import PATIENCE


@pytest.mark.parametrize(("busy_for", "asked_times"), [(0, 1), (3, 4), (10**6, fanout.MAX_YIELDS)])
async def test_the_update_follows_the_last_commit_or_its_limit(monkeypatch, busy_for, asked_times):
    asked, flushed = count(), asyncio.Event()
    screens = Fanout(Meeting(), is_committing=lambda: next(asked) < busy_for)
    monkeypatch.setattr(screens, "_flush", flushed.set)
    screens.publish(Meeting(), [BallotCast(vote="V1", person="A1", choice=Choice.FOR)])
    await asyncio.wait_for(flushed.wait(), PATIENCE)
    assert next(asked) == asked_times
