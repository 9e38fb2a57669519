"""Who may tell the hub of sound, who is told its verdict, and that two hubs agree."""

import asyncio
import secrets
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

import pytest

from hub.auth.pairing import make_display
from hub.meeting.base import HALL
from hub.meeting.media.admission import Admit
from hub.meeting.media.gates import Track
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.speaking.floor import GiveFloorTo
from tests.hub.meeting.media.gates_helpers import without_operator
from tests.hub.meeting.sentences import CHAIR, TECHNICIAN
from tests.media.devices import Grey, Tone
from tests.media.signalling.hearing_helpers import say
from tests.media.signalling.through_hub_helpers import A82, BEGUN
from tests.media.through_hub import Hall, HybridScreen, a_hall, reached
from tests.support.pace import PATIENCE
from tests.support.servers import Postgres, RedisServer

pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(120),
    pytest.mark.usefixtures("bundled"),
]
INSIDE = (*BEGUN, (CHAIR, Admit(people=("A82",))))


@pytest.fixture
async def hall(tmp_path: Path) -> AsyncIterator[Hall]:
    async with a_hall(tmp_path) as hall:
        yield await hall.opens(without_operator(), *INSIDE)


async def told(screen: HybridScreen, **fields: Any) -> None:
    await screen.until(
        lambda parts: fields.items() <= parts.get("audibility", {}).items(), PATIENCE
    )


async def judged(state: str, *screens: HybridScreen) -> None:
    def fits(parts: dict[str, Any]) -> bool:
        return [one["state"] for one in parts.get("audibility", {}).get("voices", {}).values()] == [
            state
        ]

    await asyncio.gather(*(screen.until(fits, PATIENCE) for screen in screens))


async def heard(here: Hall, there: Hall) -> tuple[HybridScreen, HybridScreen, HybridScreen]:
    """Return desk and wall before one hub, and a speaker whom the hall hears before another."""
    desk, wall = await here.screen(CHAIR, "desk"), await here.screen("W1", "hall")
    await reached(await there.screen(TECHNICIAN, "desk"))
    home = await there.screen("A82")
    await home.publish(A82, {Track.VOICE: Tone(440), Track.FULL: Grey(90)})
    await say(home, "capture", microphone="open")
    await say(wall, "playback", state="plays")
    await told(home, loudspeaker="plays")
    await desk.ask(GiveFloorTo(person="A82"))
    await judged("starting", desk, home)
    await say(wall, "playback", state="plays", sounding=[A82.key])
    await judged("heard", desk, home)
    return desk, wall, home


async def test_each_frame_counts_only_from_whom_it_is_for(hall: Hall) -> None:
    desk, home = await hall.screen(CHAIR, "desk"), await hall.screen("A83")
    await say(home, "capture", microphone="closed")
    await desk.until(lambda parts: parts.get("link", {}).get("waiting") == ["person/A83"])
    tablets = [await hall.screen(who) for who in ("A5", "I1")]
    for screen in (*tablets, await hall.screen(TECHNICIAN, "desk")):
        await say(screen, "capture", microphone="open", ready=True)
        await say(screen, "playback", state="plays")
        await say(screen, "remind", party="person/A83")
    await say(desk, "remind", party=A82.key)
    await say(home, "capture", microphone="closed", ready=True)
    await told(desk, ready=["person/A83"], loudspeaker="no_display", needed=True)
    assert "reminded" not in home.parts
    assert not any("audibility" in screen.parts for screen in tablets)


async def test_others_afar_and_those_shut_out_learn_nothing_of_the_speaker(hall: Hall) -> None:
    desk, _, home = await heard(hall, hall)
    other = await hall.screen("A83")
    await say(other, "capture", microphone="closed")
    await told(other, loudspeaker="plays", voices={})
    await desk.ask(DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự"))
    await told(home, voices={})


async def test_a_standing_picture_and_a_wall_that_stops_answering_are_told(hall: Hall) -> None:
    desk, wall, home = await heard(hall, hall)
    await told(desk, frozen=[A82.key])
    await say(wall, "playback", state="plays", sounding=[A82.key], moving=[A82.key])
    await desk.until(lambda parts: "frozen" not in parts["audibility"], PATIENCE)
    with wall.unplugged():
        await told(desk, loudspeaker="unconnected")
        await judged("loudspeaker", desk, home)
    await judged("heard", desk, home)


async def test_a_display_that_plays_does_not_hide_a_mute_one(hall: Hall) -> None:
    desk, _, home = await heard(hall, hall)
    stage = make_display(hall.hub.doors, "Sân khấu", HALL, hall.hub.clock.now())
    second = await hall.screen(stage.id, "hall")
    await say(second, "playback", state="blocked")
    await told(desk, loudspeaker="unknown", mute=[{"name": "Sân khấu", "state": "blocked"}])
    await judged("starting", desk, home)
    assert "mute" not in home.parts["audibility"]
    await say(second, "playback", state="plays")
    await judged("heard", desk, home)


async def test_the_device_that_took_over_decides_and_signing_out_is_leaving(hall: Hall) -> None:
    desk, _, _ = await heard(hall, hall)
    phone = await hall.screen("A82", device="phone")
    await phone.publish(A82, {Track.VOICE: Tone(440)})
    await say(phone, "capture", microphone="muted")
    await judged("muted", desk)
    await asyncio.to_thread(hall.end_session, "A82")
    await desk.until(lambda parts: "speech" not in parts["floor"], PATIENCE)


@pytest.fixture
def shared(postgres: Postgres, redis: RedisServer) -> dict[str, str]:
    return {
        "DATABASE_URL": postgres.new_database("hearing"),
        "REDIS_URL": redis.address,
        "NGHITRUONG_REDIS_PREFIX": secrets.token_hex(4),
        "NGHITRUONG_DOORS_KEY": secrets.token_hex(32),
    }


@pytest.mark.long
async def test_two_hubs_agree_and_act_once(tmp_path: Path, shared: dict[str, str]) -> None:
    apart = {"NGHITRUONG_MEDIA": "apart", "NGHITRUONG_MEDIA_AT": f"{tmp_path}/a/media.sock"}
    async with (
        a_hall(tmp_path / "a", **shared) as here,
        a_hall(tmp_path / "b", **shared, **apart) as there,
    ):
        await here.opens(without_operator(), *INSIDE)
        await asyncio.to_thread(there.hub.start)
        desk, _, home = await heard(here, there)
        called = int(desk.parts["floor"]["speech"]["id"])
        await say(home, "capture", microphone="silent")
        await desk.until(lambda parts: "auto_paused" in parts["floor"]["speech"], PATIENCE)
        await say(desk, "remind", party=A82.key)
        await home.until(lambda parts: "reminded" in parts, PATIENCE)
        await say(home, "capture", microphone="open")
        await desk.until(lambda parts: "ends_at" in parts["floor"]["speech"], PATIENCE)
        await say(home, "capture", microphone="left")
        await desk.until(lambda parts: "speech" not in parts["floor"], PATIENCE)
        assert (await desk.ask(GiveFloorTo(person="A5")))["number"] == called + 5
