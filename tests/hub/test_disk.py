"""The disk takes no more in mid-sitting: everybody is told so, without a flicker, until it does."""

import asyncio
import os
import secrets
import subprocess
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path

import httpx
import pytest

from hub.auth.service import Door
from hub.conversation import MAX_COMMANDS_PER_SECOND
from hub.meeting.kinds import SceneKind
from hub.meeting.sitting.hall import ShowScene
from nghitruong.demo.screen import Refusal, SocketScreen
from tests.hub.disk_helpers import FILES, MEGABYTES, disk, pytestmark
from tests.hub.forked import ForkedHub
from tests.hub.meeting.sentences import ADMIN, CHAIR
from tests.hub.served import Hub, a_hub
from tests.hub.web.guests import Guest
from tests.support.cluster import a_cluster
from tests.support.machine import require
from tests.support.pace import PATIENCE, Pace
from tests.support.servers import Disk, Postgres, running, wait_until

__all__ = ["disk", "pytestmark"]


ASKED = 30  # one after the other: what came and went with each would be seen
NOTICED_SECONDS = BACK_SECONDS = 5.0
Turn = tuple[str, str, int]


@pytest.fixture
def hub(tmp_path: Path, disk: Disk) -> Iterator[Hub]:
    with a_hub(tmp_path / "disk" / "data", ForkedHub) as made:
        made.prepare()
        yield made.start()


async def outcome(desk: SocketScreen) -> str:
    """Ask for a scene, as often as one may; return why it was refused, or nothing."""
    told = "busy"
    while told == "busy":
        try:
            await desk.ask(ShowScene(kind=SceneKind.NOTICE, text=secrets.token_hex(200)))
            told = ""
        except Refusal as refusal:
            told = refusal.reason
        if told == "busy":  # who hammers on is let go, the sooner the faster the machine is
            await asyncio.sleep(1 / MAX_COMMANDS_PER_SECOND)
    return told


def ready(hub: Hub) -> int:
    return httpx.get(f"{hub.url}/readyz", timeout=PATIENCE).status_code


async def turn(hub: Hub, desk: SocketScreen) -> Turn:
    """Return how a command went, what the desk is told and what a balancer is."""
    went = await outcome(desk)
    return went, desk.beat.get("trouble", ""), ready(hub)


async def plays(hub: Hub, fill: Callable[[], None], empty: Callable[[], None], pace: Pace) -> None:
    async with hub.screen(CHAIR, "desk") as desk:
        assert await turn(hub, desk) == ("", "", 200)
        fill()
        while not await outcome(desk):  # what was set aside for the record is used up first
            pass
        await desk.until(
            lambda _: desk.beat.get("trouble") == "disk_full", pace.within(NOTICED_SECONDS)
        )
        assert {await turn(hub, desk) for _ in range(ASKED)} == {("disk_full", "disk_full", 503)}
        empty()
        await desk.until(lambda _: not desk.beat.get("unreachable"), pace.within(BACK_SECONDS))
        assert {await turn(hub, desk) for _ in range(ASKED)} == {("", "", 200)}


async def test_a_full_disk_is_called_one_until_there_is_room(
    hub: Hub, disk: Disk, pace: Pace
) -> None:
    await plays(hub, disk.fill, disk.empty, pace)


async def test_a_little_room_is_not_enough_to_go_on(
    hub: Hub, disk: Disk, tmp_path: Path, pace: Pace
) -> None:
    little = tmp_path / "disk" / "little"
    little.write_bytes(bytes(1 << 20))
    async with hub.screen(CHAIR, "desk") as desk:
        disk.fill()
        await desk.until(
            lambda _: desk.beat.get("trouble") == "disk_full", pace.within(NOTICED_SECONDS)
        )
        little.unlink()
        assert {await turn(hub, desk) for _ in range(ASKED)} == {("disk_full", "disk_full", 503)}


@pytest.mark.long
async def test_a_database_on_a_full_disk_is_no_database_that_is_away(
    tmp_path: Path, pace: Pace
) -> None:
    with (
        running(Postgres(disk=200)) as postgres,
        a_cluster(tmp_path, postgres.address(), "", 1, ForkedHub) as (hub,),
    ):
        hub.prepare()
        hub.start()
        await plays(hub, postgres.fill_disk, postgres.empty_disk, pace)


def test_pages_are_read_on_a_full_disk_and_say_why_nothing_is_kept(
    hub: Hub, disk: Disk, pace: Pace
) -> None:
    chair = hub.cookies(CHAIR, Door.DESK) | {"nt-language": "en"}
    technician = hub.cookies(ADMIN, Door.DESK)
    disk.fill()
    wait_until(lambda: ready(hub) == 503, pace.within(NOTICED_SECONDS))
    assert httpx.get(f"{hub.url}/desk", cookies=chair, timeout=PATIENCE).status_code == 200
    assert (
        httpx.get(f"{hub.url}/watch/now", cookies=technician, timeout=PATIENCE).json()["disk"]
        == "disk_full"
    )


def test_whoever_signs_in_on_a_full_disk_is_told_why_and_is_not_led_to_a_dead_end(
    hub: Hub, disk: Disk, pace: Pace
) -> None:
    guest = Guest(hub.url)
    with closing(guest.browser):
        guest.open("/sign-in/staff")
        disk.fill()
        wait_until(lambda: ready(hub) == 503, pace.within(NOTICED_SECONDS))
        assert guest.send("/sign-in/staff", login="vanthu", password="x").status_code == 503
        assert "nobody can sign in or save anything. Ask the technician" in guest.text()
        assert ("refresh" in guest.page, 'class="key" href="/"' in guest.page) == (False, True)
        assert guest.open("/sign-in").status_code == 503
        assert 'http-equiv="refresh"' in guest.page


@pytest.fixture
def few(tmp_path: Path) -> Iterator[Path]:
    """Return the folder of a disk that has room for a few files only, however small they are."""
    require("loop devices")
    image, folder = tmp_path / "image", tmp_path / "few"
    image.write_bytes(bytes(MEGABYTES << 20))
    folder.mkdir()
    subprocess.run(["mkfs.ext4", "-q", "-N", str(FILES), image], check=True)
    subprocess.run(["mount", "-o", "loop", image, folder], check=True)
    yield folder
    subprocess.run(["umount", "-l", folder], check=True)


def test_a_disk_without_room_for_another_file_is_full(few: Path, pace: Pace) -> None:
    with a_hub(few / "data", ForkedHub) as hub:
        hub.prepare()
        hub.start()
        for number in range(os.statvfs(few).f_favail):
            (few / str(number)).touch()
        wait_until(lambda: ready(hub) == 503, pace.within(NOTICED_SECONDS))
        (few / "0").unlink()
        wait_until(lambda: ready(hub) == 200, pace.within(BACK_SECONDS))
