"""One technician's page for several hubs: each tells the others how it fares."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from hub.meeting.sitting.session import OpenSitting
from tests.hub.figures_helpers import TOKEN, of, one, scraped, series, until
from tests.hub.forked import ForkedHub
from tests.hub.meeting.sentences import CHAIR
from tests.hub.served import Hub
from tests.support.cluster import a_cluster
from tests.support.servers import Postgres, RedisServer

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(120)]


@pytest.fixture
def hubs(tmp_path: Path) -> Iterator[list[Hub]]:
    """Two hubs of one council, north and south."""
    postgres, redis = Postgres(), RedisServer()
    try:
        postgres.start()
        redis.start()
        database = postgres.new_database("watching")
        with a_cluster(tmp_path, database, redis.address, 2, ForkedHub) as made:
            for hub, name in zip(made, ("north", "south"), strict=True):
                own = {"NGHITRUONG_HUB_NAME": name, "NGHITRUONG_METRICS_TOKEN": TOKEN}
                hub.environment |= own
            made[0].prepare()
            for hub in made:
                hub.start()
            yield made
    finally:
        redis.close()
        postgres.close()


async def test_every_hub_shows_all_hubs_and_all_tablets(hubs: list[Hub]) -> None:
    north, south = hubs
    async with north.screen(CHAIR, "desk") as desk, south.screen("A7") as tablet:
        await tablet.send('{"say":"signal","trip":31,"battery":44,"charging":false}')
        await desk.ask(OpenSitting(sitting="B1"))
        await tablet.until(lambda parts: parts["session"]["stage"] == "open")
        for hub in hubs:
            now = await until(hub, lambda now: one(now, "A7") and one(now, CHAIR))
            assert set(now["looks"]) == {"north", "south"}
            assert (one(now, "A7")["hub"], one(now, "A7")["battery"]) == ("south", 44)
            assert (one(now, CHAIR)["hub"], one(now, CHAIR)["name"]) == ("north", "Nguyễn Văn A1")
        behind = series(await scraped(south))
        assert of(behind, "hub_lag_seconds_count") >= 1
        assert of(series(await scraped(north)), "hub_lag_seconds_count") == 0
    now = await until(north, lambda now: one(now, "A7").get("state") == "lost")
    async with north.screen("A7"):  # back at the other hub
        now = await until(north, lambda now: one(now, "A7").get("state") == "fine")
        assert [row["hub"] for row in now["devices"] if row["person"] == "A7"] == ["north"]


@pytest.mark.long
async def test_a_killed_hub_is_seen_to_be_silent(hubs: list[Hub]) -> None:
    north, south = hubs
    await until(north, lambda now: len(now["looks"].get("south", ())) > 1)
    south.kill()
    now = await until(north, lambda now: now["now"] - now["looks"]["south"][-1]["at"] > 4_000_000)
    assert now["looks"]["north"][-1]["at"] > now["looks"]["south"][-1]["at"]


async def all_miss(hubs: list[Hub], *people: str) -> None:
    """See that a desk opened just now, and the technician's page, say the same at every hub."""
    told = []
    for hub in hubs:
        async with hub.screen(CHAIR, "desk") as desk:
            await desk.until(lambda parts: "presence" in parts and set(desk.lost) == set(people))
            told.append(sorted(desk.lost.items()))
        await until(hub, lambda now: lost_tablets(now) == told[0])
    assert told == [told[0]] * len(hubs)


def lost_tablets(now: dict[str, Any]) -> list[tuple[str, int]]:
    rows = (row for row in now["devices"] if (row["kind"], row["state"]) == ("tablet", "lost"))
    return sorted((row["person"], row["since"]) for row in rows)


@pytest.mark.long
async def test_a_tablet_that_wanders_between_hubs_is_lost_once_for_all(hubs: list[Hub]) -> None:
    for hub in hubs:
        async with hub.screen("A7"):
            await all_miss(hubs)
        await all_miss(hubs, "A7")


@pytest.mark.long
async def test_the_tablets_of_a_killed_hub_are_lost_until_they_come_back(hubs: list[Hub]) -> None:
    north, south = hubs
    async with south.screen("A7"), south.screen("A8"):
        await until(north, lambda now: one(now, "A7") and one(now, "A8"))
        south.kill()
    await all_miss([north], "A7", "A8")
    async with north.screen("A8"):
        await all_miss([north], "A7")
