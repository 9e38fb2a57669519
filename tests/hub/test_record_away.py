"""The database goes away in mid-sitting: told at once, shown as old, and all goes on by itself."""

import asyncio
import time
from collections.abc import Iterator
from pathlib import Path

import httpx
import pytest

from hub.auth.service import Door
from hub.meeting.kinds import Choice, SceneKind
from hub.meeting.sitting.hall import ShowScene
from hub.meeting.votes.ballots import CastBallot
from nghitruong.app.server import END_SECONDS
from nghitruong.demo.screen import Refusal, SocketScreen
from tests.hub.crowd import open_vote, prepare_vote
from tests.hub.forked import ForkedHub
from tests.hub.meeting.sentences import CHAIR
from tests.hub.served import Hub
from tests.support.cluster import a_cluster
from tests.support.failures import expects_error
from tests.support.pace import PATIENCE, Pace
from tests.support.servers import Postgres, running, wait_until

pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(120),
    expects_error("nothing was recorded", always=False),
    expects_error("Error closing cursor: OperationalError", always=False),
]

NOTICED_SECONDS = 5.0
BACK_SECONDS = 5.0
AT_ONCE = 0.5
VOTE_SECONDS = 15  # in which one ballot is cast and the server killed
GRACE = 1_500_000  # microseconds: after these the hub would have closed the vote


@pytest.fixture
def postgres() -> Iterator[Postgres]:
    """Return a server of each test's own: it is killed."""
    with running(Postgres()) as server:
        yield server


@pytest.fixture
def hub(tmp_path: Path, postgres: Postgres) -> Iterator[Hub]:
    with a_cluster(tmp_path, postgres.address(), "", 1, ForkedHub) as (made,):
        prepare_vote(made, seconds=VOTE_SECONDS)
        yield made.start()


def away(screen: SocketScreen) -> bool:
    """Say whether the hub says that the record can't be reached."""
    return bool(screen.beat.get("unreachable"))


async def told(screen: SocketScreen, pace: Pace, *, unreachable: bool) -> None:
    """Wait until the hub says to a screen that the record can't be reached, or can again."""
    await screen.until(lambda _: away(screen) == unreachable, pace.within(NOTICED_SECONDS))


async def refused(desk: SocketScreen, pace: Pace) -> str:
    """Ask for another scene; return why it was refused, or nothing."""
    try:
        async with asyncio.timeout(pace.within(NOTICED_SECONDS + BACK_SECONDS)):
            await desk.ask(ShowScene(kind=SceneKind.BLANK))
    except Refusal as refusal:
        return refusal.reason
    return ""


@pytest.mark.parametrize("how", ["killed", "paused"])
async def test_it_is_told_at_once_and_mends_itself(
    hub: Hub, postgres: Postgres, how: str, pace: Pace
) -> None:
    async with hub.screen(CHAIR, "desk") as desk, hub.screen("W1", "hall") as hall:
        postgres.pause() if how == "paused" else postgres.kill()
        for screen in (desk, hall):
            await told(screen, pace, unreachable=True)
        since = time.monotonic()
        assert await refused(desk, pace) == "record_unreachable"
        assert time.monotonic() - since < pace.bar(AT_ONCE)
        postgres.resume() if how == "paused" else postgres.start()
        for screen in (desk, hall):
            await told(screen, pace, unreachable=False)
        assert await refused(desk, pace) == ""
        await hall.until(lambda parts: parts["scene"]["kind"] == "blank")


async def test_a_vote_whose_end_nobody_could_record_is_left_to_the_chair(
    hub: Hub, postgres: Postgres, pace: Pace
) -> None:
    async with hub.screen(CHAIR, "desk") as desk, hub.screen("A1") as tablet:
        vote = await open_vote(desk)
        await tablet.ask(CastBallot(vote=vote, choice=Choice.FOR, replaces=0))
        postgres.kill()
        closes_at = desk.parts["vote"]["closes_at"]
        await desk.until(lambda _: away(desk), pace.within(NOTICED_SECONDS))
        await desk.until(
            lambda _: desk.beat["now"] > closes_at + GRACE, pace.within(VOTE_SECONDS + 5)
        )
        postgres.start()
        await desk.until(lambda parts: "interrupted_at" in parts["vote"], pace.within(BACK_SECONDS))
        assert desk.parts["vote"]["stage"] == "open"
        assert desk.parts["vote"]["pressed"] == 1


def test_a_page_says_that_the_record_is_away(hub: Hub, postgres: Postgres, pace: Pace) -> None:
    page, cookies = f"{hub.url}/desk", hub.cookies(CHAIR, Door.DESK) | {"nt-language": "vi"}
    postgres.kill()
    told = httpx.get(page, cookies=cookies, timeout=20)
    assert told.status_code == 503
    assert "Hồ sơ tạm thời không truy cập được" in told.text
    wait_until(
        lambda: httpx.get(f"{hub.url}/readyz", timeout=PATIENCE).status_code == 503,
        pace.within(NOTICED_SECONDS),
    )
    postgres.start()
    wait_until(
        lambda: httpx.get(f"{hub.url}/readyz", timeout=PATIENCE).status_code == 200,
        pace.within(BACK_SECONDS),
    )
    assert httpx.get(page, cookies=cookies, timeout=PATIENCE).status_code == 200


@expects_error("ended while something was still waiting", always=False)
async def test_a_hub_told_to_stop_ends_though_its_record_never_answers(
    hub: Hub, postgres: Postgres, pace: Pace
) -> None:
    async with hub.screen(CHAIR, "desk") as desk:
        postgres.pause()
        asking = asyncio.create_task(refused(desk, pace))
        await asyncio.sleep(0)
        assert hub.process is not None
        hub.process.terminate()
        since = time.monotonic()
        await asyncio.to_thread(hub.process.wait, pace.within(20))
        assert time.monotonic() - since < pace.bar(END_SECONDS + 3)
        asking.cancel()
    postgres.resume()
