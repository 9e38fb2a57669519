"""Who is told of those at the door, whose word counts that they were seen, who gets their faces."""

import asyncio
from pathlib import Path

import pytest

from hub.meeting.media.admission import Admit
from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from tests.delegate_ui.sitting import CHAIR, HA, OBSERVER, REMOTE, SECRETARY, TECHNICIAN
from tests.media.devices import Grey
from tests.media.from_afar import discussing
from tests.media.signalling.lobby_frames_helpers import knocks, seen_by, tells
from tests.media.through_hub import MediaRejected, a_hall, reached
from tests.support.servers import Postgres, RedisServer

pytestmark = pytest.mark.slow

KEY = Party(person=REMOTE).key


async def test_only_whoever_lets_people_in_has_to_do_with_the_door(tmp_path: Path) -> None:
    async with a_hall(tmp_path) as hall:
        home = await knocks(await discussing(hall))
        who = ((TECHNICIAN, "desk"), ("D02", "desk"), ("W1", "hall"))
        others = [await hall.screen(*one) for one in who]
        others += [await hall.screen(one) for one in (HA, OBSERVER, CHAIR)]
        for screen in (home, *others):
            await tells(screen, "saw", parties=[KEY])
            with pytest.raises(MediaRejected, match="not_allowed"):
                await screen.says("subscribe", lobby=True, faces=1)
        desk = await hall.screen(SECRETARY, "desk")
        await tells(desk, "saw", parties=[KEY, "person/nobody"])
        assert await seen_by(home) == "Trần Thị Thư"
        await desk.until(lambda parts: list(parts.get("lobby", {}).get("waiting", ())) == [KEY])
        await desk.ask(Admit(people=(REMOTE,)))
        await home.until(lambda parts: "wait" not in parts["in_lobby"])
        assert not any({"lobby", "in_lobby"} & screen.parts.keys() for screen in others)


async def test_a_face_shows_at_the_door_once_its_page_has_knocked(tmp_path: Path) -> None:
    async with a_hall(tmp_path) as hall:
        desk = await (await discussing(hall)).screen(SECRETARY, "desk")
        await reached(desk)
        home = await hall.screen(REMOTE)
        sending = await home.publish(Party(person=REMOTE), {Track.THUMBNAIL: Grey(200)})
        await tells(desk, "look", tab=desk.tab, faces=[KEY])
        looking = await desk.subscribe(Party(person=SECRETARY), lobby=True, faces=1)
        await desk.shows(faces=[""])
        await sending.sends_on(10)
        assert await looking.received() == 0
        await tells(home, "capture", microphone="closed")
        await looking.sees(200)


@pytest.mark.no_cover
async def test_hubs_agree_on_who_has_seen_a_name(
    tmp_path: Path, postgres: Postgres, redis: RedisServer
) -> None:
    shared = {
        "DATABASE_URL": postgres.new_database("lobby"),
        "REDIS_URL": redis.address,
        "NGHITRUONG_DOORS_KEY": "ab" * 32,
        "NGHITRUONG_REDIS_PREFIX": "lobby",
    }
    async with a_hall(tmp_path / "a", **shared) as one, a_hall(tmp_path / "b", **shared) as other:
        home = await knocks(await discussing(one))
        await asyncio.to_thread(other.hub.start)
        desk = await other.screen(CHAIR, "desk")
        wait = home.parts["in_lobby"]["wait"]
        await desk.until(lambda parts: parts.get("lobby", {}).get("waiting") == {KEY: wait})
        await tells(desk, "saw", parties=[KEY])
        assert await seen_by(home) == "Lý Minh Đạt"
        assert home.parts["in_lobby"]["wait"]["seen"]["presides"]
