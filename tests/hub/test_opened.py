"""Which sessions a hub has open: what comes first, what is looked at, and never too many."""

import asyncio
import gc
import threading
import weakref
from collections.abc import AsyncIterator, Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import asynccontextmanager
from pathlib import Path
from types import SimpleNamespace

import pytest
from httpx import ASGITransport, AsyncClient

from db import journal
from db.box_keys import BoxName, KeyFolder
from hub import settings
from hub.app import replay
from hub.auth import accounts
from hub.auth.service import DAY, Door
from hub.errors import UserError
from hub.meeting.base import HALL, HUB_ACTOR, CommandContext
from hub.meeting.kinds import AttendanceKind
from hub.meeting.people import Role
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting, PlanSession
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from hub.web.sessions import SessionLoading
from nghitruong.app import session_cache
from nghitruong.app.application import Application
from nghitruong.app.asgi import ASGIApplication
from nghitruong.app.live import LiveMeeting
from nghitruong.app.session_cache import TooManyOpen
from tests.hub.auth.hall import THE_HUB
from tests.hub.forked import ForkedHub
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, plan
from tests.hub.past import hold
from tests.hub.served import Hub, a_hub
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until

HELD = 6
NOW = HELD + 1  # the number of the session that is under way


@pytest.fixture
def hub(tmp_path: Path) -> Iterator[Hub]:
    """A record with sessions that are over and one under way."""
    with a_hub(tmp_path, ForkedHub) as made:
        hold(made, HELD)
        made.prepare(None, (CHAIR, OpenSitting(sitting="B1")))
        yield made


@pytest.fixture(autouse=True)
def soon(monkeypatch: pytest.MonkeyPatch) -> None:
    """Whatever is done after a while is done at once."""
    monkeypatch.setattr(session_cache, "POLL_SECONDS", 0.02)


@asynccontextmanager
async def a_house(hub: Hub) -> AsyncIterator[Application]:
    """Give a house that is open, in this process."""
    house = Application(settings.load(hub.data, hub.environment, host="127.0.0.1", port=hub.port))
    house.load()
    ready = asyncio.Event()
    loop = asyncio.get_running_loop()
    loop.set_default_executor(threads := ThreadPoolExecutor())
    running = asyncio.create_task(house.run(ready))
    try:
        await ready.wait()
        yield house
    finally:
        running.cancel()
        await asyncio.gather(running, return_exceptions=True)
        # A cancelled task's thread runs on, and would leave its connection open after the close.
        loop.set_default_executor(ThreadPoolExecutor())
        await asyncio.to_thread(threads.shutdown)
        await asyncio.to_thread(house.close)


async def until(told: Callable[[], bool]) -> None:
    """Wait until something holds."""
    await asyncio.to_thread(wait_until, told, PATIENCE)


async def ask(live: LiveMeeting, *commands: tuple[str, str, object]) -> None:
    """Have somebody ask one thing after another."""
    for who, command_id, command in commands:
        await live.processor.execute(
            CommandContext(who, live.processor.clock.now()), command_id, command
        )  # type: ignore[arg-type]


async def test_a_session_nobody_looks_at_is_let_go_of_with_all_it_held(
    hub: Hub, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(session_cache, "IDLE_SECONDS", 0.0)
    async with a_house(hub) as house:
        processor = weakref.ref((await house.add(2)).processor)
        await until(lambda: set(house.meetings) == {NOW})
        await until(lambda: not any("journal-2" in one.name for one in threading.enumerate()))
        await until(lambda: gc.collect() >= 0 and processor() is None)
        assert (await house.add(2)).outline.session.stage == "closed"


async def test_two_who_open_the_same_one_wait_for_one_reading(hub: Hub) -> None:
    async with a_house(hub) as house:
        waiting = [asyncio.create_task(house.add(3)) for _ in range(5)]
        one, *others = await asyncio.gather(*waiting)
        assert all(other is one for other in others)


async def test_only_so_many_are_open_at_once(hub: Hub, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(session_cache, "MAX_LOADED", 3)
    async with a_house(hub) as house:
        await house.add(1)
        await house.add(2)
        with pytest.raises(TooManyOpen):  # somebody is just looking at both
            await house.add(3)
        monkeypatch.setattr(session_cache, "MIN_IDLE_SECONDS", 0.0)
        await house.add(1)
        await house.add(3)
        assert set(house.meetings) == {1, 3, NOW}


async def test_when_a_session_is_closed_pages_lead_to_the_one_planned_next(hub: Hub) -> None:
    following = hub.prepare()
    async with a_house(hub) as house:
        current = house.current()
        assert current is not None
        assert set(house.meetings) == {current.processor.number} == {NOW}
        closing = CloseSitting(sitting="B1"), CloseSession()
        await ask(current, *((CHAIR, f"{at:032x}", one) for at, one in enumerate(closing)))
        await until(lambda: house.current() is house.meetings.get(following))


async def test_a_session_that_another_process_brings_in_comes_first_if_it_does(hub: Hub) -> None:
    async with a_house(hub) as house:
        planned = await asyncio.to_thread(hub.prepare)
        opened_too = await asyncio.to_thread(hub.prepare, None, (CHAIR, OpenSitting(sitting="B1")))
        await until(lambda: house.current() is house.meetings.get(opened_too))
        assert planned in house.listing.glances
        assert planned not in house.meetings


async def test_whoever_opens_a_long_session_is_told_how_far_it_is(
    hub: Hub, monkeypatch: pytest.MonkeyPatch
) -> None:
    paused, may_go_on = threading.Event(), threading.Event()

    def pause(_seconds: float) -> None:
        paused.set()
        assert may_go_on.wait(PATIENCE)

    async with a_house(hub) as house:
        monkeypatch.setattr(replay, "BATCH_SIZE", 1)
        monkeypatch.setattr(replay, "time", SimpleNamespace(sleep=pause))
        loading = asyncio.create_task(asyncio.to_thread(house.pages.meeting, 4, PATIENCE))
        assert await asyncio.to_thread(paused.wait, PATIENCE)
        with pytest.raises(SessionLoading) as told:
            await asyncio.to_thread(house.pages.meeting, 4, 0.01)
        may_go_on.set()
        assert 0 < told.value.percent < 100
        whole = await loading
        with hub.engine.connect() as connection:
            assert whole.number == journal.head(connection, 4).number


@pytest.mark.slow
@pytest.mark.parametrize("path", ["/office/sessions/5", "/desk?session=5"])
async def test_a_page_shows_how_far_the_reading_is_and_then_the_session(
    hub: Hub, monkeypatch: pytest.MonkeyPatch, bundled: None, path: str
) -> None:
    monkeypatch.setattr(replay, "BATCH_SIZE", 1)
    monkeypatch.setattr(replay, "PAUSE_SECONDS", 0.25)
    duty = frozenset({Role.CLERK})  # a past session's list no longer makes a clerk
    accounts.set_standing(hub.doors, CLERK, duty, THE_HUB, hub.clock.now())
    async with a_house(hub) as house:
        way = ASGITransport(ASGIApplication(house, lambda: None))
        cookies = await asyncio.to_thread(hub.cookies, CLERK, Door.DESK)
        async with AsyncClient(
            transport=way, base_url=hub.url, cookies=cookies, timeout=PATIENCE
        ) as guest:
            first = await guest.get(path)
            assert first.status_code == 202
            assert "% read" in first.text
            assert 'http-equiv="refresh"' in first.text
            while (told := await guest.get(path)).status_code == 202:
                pass  # each answer takes its second
            assert told.status_code == 200
            assert 5 in house.meetings


async def test_the_hall_is_answered_before_the_office_is_loaded(hub: Hub, bundled: None) -> None:
    async with a_house(hub) as house:
        way = ASGITransport(ASGIApplication(house, lambda: None))
        async with AsyncClient(transport=way, base_url=hub.url, timeout=PATIENCE) as guest:
            assert (await guest.get("/healthz")).json()["sessions"] == NOW
            assert house.site.pages.rule_for("/office") is None
            early = await asyncio.gather(*(guest.get("/office") for _ in range(3)))
            assert {it.headers["location"] for it in early} == {"/sign-in/staff"}


def test_a_wish_sent_twice_makes_one_session(hub: Hub) -> None:
    async def both() -> list[int]:
        async with a_house(hub) as house:
            asked = CommandContext(HUB_ACTOR, house.clock.now())
            wish = asked, PlanSession(plan=plan()), "a" * 32
            made = (asyncio.to_thread(house.pages.make, *wish) for _ in range(2))
            return await asyncio.gather(*made)

    assert asyncio.run(both()) == [NOW + 1, NOW + 1]


async def test_a_number_nobody_has_given_is_no_session(hub: Hub) -> None:
    async with a_house(hub) as house:
        with pytest.raises(UserError, match=r"doors\.no_page"):
            await house.add(99)


async def test_a_vote_left_open_long_ago_is_closed_by_nobody_but_the_chair(hub: Hub) -> None:
    """A hub was switched off over it; years later somebody opens the session beside another."""
    hub.clock.set_to(hub.clock.now() - 30 * DAY)
    left = hub.prepare(
        None,
        (CHAIR, OpenSitting(sitting="B1")),
        (CLERK, RecordAttendance(sitting="B1", people=DELEGATES, kind=AttendanceKind.PRESENT)),
        (CLERK, PrepareVote(title="Nghị quyết", seconds=60)),
        (CHAIR, lambda meeting: OpenVote(vote=meeting.rooms[HALL].vote or "")),
    )
    hub.clock.set_to(hub.clock.now() + 30 * DAY)
    hub.prepare(None, (CHAIR, OpenSitting(sitting="B1")))
    async with a_house(hub) as house:
        assert left not in house.meetings
        processor = (await house.add(left)).processor
        await until(lambda: all(vote.interrupted_at for vote in processor.meeting.votes.values()))
        assert [vote.stage for vote in processor.meeting.votes.values()] == ["open"]


def test_a_session_with_ballots_to_count_is_open_from_the_start(hub: Hub) -> None:
    KeyFolder(hub.data / "keys").make(BoxName(2, "17"))
    house = Application(settings.load(hub.data, hub.environment, host="127.0.0.1"))
    house.load()
    assert set(house.meetings) == {2, NOW}
    house.close()
