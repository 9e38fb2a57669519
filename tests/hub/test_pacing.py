"""A paced update waits for a burst's acknowledgements and a returning hall, but not for ever."""

import asyncio
from itertools import count

import pytest

from hub import fanout
from hub.fanout import Fanout
from hub.meeting.base import HALL
from hub.meeting.kinds import Choice
from hub.meeting.state.meeting import Meeting
from hub.meeting.viewers import ViewerKind
from hub.meeting.votes.ballots import BallotCast
from hub.screens import Screen
from tests.hub.everything_helpers import Glass
from tests.hub.joining_helpers import OUTDATED
from tests.hub.meeting.voting import PRESENT_80, Voting
from tests.support.pace import PATIENCE


@pytest.mark.parametrize(("busy_for", "asked_times"), [(0, 1), (3, 4), (10**6, fanout.MAX_YIELDS)])
async def test_the_update_follows_the_last_commit_or_its_limit(monkeypatch, busy_for, asked_times):
    asked, flushed = count(), asyncio.Event()
    screens = Fanout(Meeting(), is_committing=lambda: next(asked) < busy_for)
    monkeypatch.setattr(screens, "_flush", flushed.set)
    screens.publish(Meeting(), [BallotCast(vote="V1", person="A1", choice=Choice.FOR)])
    await asyncio.wait_for(flushed.wait(), PATIENCE)
    assert next(asked) == asked_times


def join(screens, person, digests=frozenset()):
    screen = Screen(person, person, "tablet", ViewerKind.FLOOR, HALL, Glass(), 0)
    screen.digests = digests
    screens.register(screen)
    return screen.connection


async def test_a_returning_screen_costs_the_others_no_update_and_misses_none():
    world = Voting().here(PRESENT_80).opened()
    screens = Fanout(world.meeting)
    stayed = join(screens, "A4")
    world.pressed(["A5"])
    screens.publish(world.meeting, [BallotCast(vote=world.vote_id, person="A5", choice=Choice.FOR)])
    returned = join(screens, "A5", OUTDATED)
    assert [glass.parts["vote"]["pressed"] for glass in (stayed, returned)] == [0, 0]
    assert "ballot" not in returned.parts["own"]
    new = join(screens, "A6")
    assert [glass.parts["vote"]["pressed"] for glass in (stayed, returned, new)] == [1, 1, 1]
    assert returned.parts["own"]["ballot"]["choice"] == "for"


@pytest.mark.parametrize(
    ("returns", "seconds_ago", "wait"), [(1, 0, 0.05), (3, 0, 0.15), (40, 0, 0.3), (40, 2, 0.05)]
)
async def test_updates_are_rarer_only_while_screens_return(monkeypatch, returns, seconds_ago, wait):
    meeting, waits = Voting().meeting, []
    screens = Fanout(meeting)
    monkeypatch.setattr(fanout, "monotonic", lambda: 0)
    for number in range(returns):
        join(screens, f"A{number + 1}", OUTDATED)
    monkeypatch.setattr(fanout, "monotonic", lambda: seconds_ago)
    with monkeypatch.context() as patch:
        patch.setattr(asyncio.get_running_loop(), "call_later", lambda it, *_: waits.append(it))
        screens.publish(meeting, [])
    assert waits == [pytest.approx(wait)]
