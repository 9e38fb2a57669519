"""A vote held in private reaches no socket outside: at any hub, over an edge, after a restart."""

import asyncio
from contextlib import AsyncExitStack

import pytest

from hub.meeting.agenda.insertion import InsertItem
from hub.meeting.kinds import AttendanceKind, Choice
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from nghitruong.demo.screen import SocketScreen
from tests.hub.crowd import LONG, all_see, prepare_vote, screens
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES
from tests.nghitruong.edge.conftest import Halls
from tests.nghitruong.edge.edges import wall

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(180)]

SECRET = "Xem xét kỷ luật cán bộ"


def doors(*, closed: bool) -> DecidePrivacy:
    return DecidePrivacy(sitting="B1", closed=closed, reason="Nhân sự")


async def voted_in_private(halls: Halls, desk: SocketScreen) -> str:
    await desk.ask(doors(closed=True))
    vote = str((await desk.ask(PrepareVote(title=SECRET, seconds=LONG)))["number"])
    await desk.ask(OpenVote(vote=vote))
    async with screens(halls.hubs[0], DELEGATES[1:61]) as tablets:
        for tablet in tablets:
            await tablet.ask(CastBallot(vote=vote, choice=Choice.FOR, replaces=0))
    await desk.ask(CloseVote(vote=vote))
    return vote


async def test_a_vote_in_private_is_told_at_no_hub_and_no_edge(halls: Halls) -> None:
    prepare_vote(halls.hubs[0])
    paired = wall(halls.hubs[0])
    edge, (one, two) = halls.start().edges[0], halls.hubs
    async with AsyncExitStack() as stack:
        desk = await stack.enter_async_context(one.screen(CHAIR, "desk"))
        places = [edge.screen("public"), edge.screen("hall", paired)]
        places += [one.screen_with(paired, "hall"), *map(two.screen, ("I1", "O1", "A82"))]
        outside = [await stack.enter_async_context(screen) for screen in places]
        vote = await voted_in_private(halls, desk)
        for act in (doors(closed=False), DeclareResult(vote=vote)):
            await desk.ask(act)
            public = await desk.ask(InsertItem(title="Báo cáo", reason="Bổ sung"))
            await all_see([desk, *outside], "agenda", public["number"])
            assert [SECRET in str(each.parts) for each in (desk, *outside)] == [True, *[False] * 6]
    two.kill()
    two.start()
    async with two.screen("O1") as observer:
        assert "Báo cáo" in str(observer.parts)
        assert SECRET not in str(observer.parts)


async def test_a_delegate_of_the_hall_who_is_afar_today_is_shut_out(halls: Halls) -> None:
    hub, online = halls.hubs[0], AttendanceKind.ONLINE
    prepare_vote(hub)
    halls.start()
    async with hub.screen(CHAIR, "desk") as desk, hub.screen(CLERK, "desk") as clerk:
        await clerk.ask(RecordAttendance(sitting="B1", people=("A5",), kind=online, room="remote1"))
        async with hub.screen("A5") as tablet:
            await desk.ask(doors(closed=True))
            await asyncio.wait_for(tablet.closed.wait(), 30)
            assert tablet.gone == "rights_changed"
        async with hub.screen("A5") as tablet:
            assert tablet.parts["session"]["hidden"]
