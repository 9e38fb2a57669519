"""A hub whose machine's clock is wrong, or is set while it serves: what lasts is right."""

import asyncio
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from httpx import AsyncClient

from hub.auth.service import Door
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import SECOND
from hub.meeting.kinds import AttendanceKind, RequestKind
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.speaking.floor import EndSpeech, GiveFloorTo
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from nghitruong.demo.screen import SocketScreen
from tests.hub.meeting.sentences import CHAIR, CLERK, plan
from tests.hub.served import Hub, Launch, Process, by_command
from tests.nghitruong.cli.running import running
from tests.support.clocks import Clock, Sleeper
from tests.support.machine import needs
from tests.support.pace import PATIENCE
from tests.support.ports import free_port

pytestmark = [pytest.mark.slow, needs("libfaketime"), pytest.mark.no_cover]

HOUR, YEAR = 3600, 365 * 86_400
PRESENT = RecordAttendance(
    sitting="B1", people=tuple(f"A{n}" for n in range(1, 60)), kind=AttendanceKind.PRESENT
)
VOTE_SECONDS = 5
NEAR = 3  # seconds: beats come every two


@contextmanager
def a_hub_of(folder: Path, machine: dict[str, str], launch: Launch = by_command) -> Iterator[Hub]:
    """Serve a session made just now on a machine of a test's own."""
    (folder / "data").mkdir()
    hub = Hub(folder / "data", launch, **machine)
    try:
        hub.prepare(plan(), (CLERK, PRESENT))
        yield hub.start()
    finally:
        hub.close()


@contextmanager
def a_hub_at(folder: Path, ahead: int, launch: Launch = by_command) -> Iterator[tuple[Hub, Clock]]:
    """Serve it while the machine's clock is so many seconds ahead."""
    clock = Clock(folder / "clock")
    clock.set(ahead)
    with a_hub_of(folder, clock.environment(), launch) as hub:
        yield hub, clock


def clock_of(desk: SocketScreen) -> Any:
    """Return what the desk is told of the clock."""
    return desk.parts.get("desk", {}).get("clock")


def hour(desk: SocketScreen) -> float:
    """Return what o'clock it is by this screen, in seconds since 1970."""
    now = (desk.beat or desk.welcome)["now"]
    spells = desk.parts["session"].get("hours", [])
    ahead = next((one["ahead"] for one in reversed(spells) if one["since"] <= now), 0)
    return float(now - ahead) / SECOND


async def shows(desk: SocketScreen, clock: Any, wanted: float, near: float = NEAR) -> None:
    """Wait until the desk is told this of the clock, and shows this hour."""
    deadline = time.monotonic() + PATIENCE
    while clock_of(desk) != clock or abs(hour(desk) - wanted - time.time()) > near:
        late = f"{clock_of(desk)}, {hour(desk) - time.time():.1f} s from the hour"
        assert time.monotonic() < deadline, late
        await desk.change(1)


async def vote_and_speech(desk: SocketScreen, turn: Clock, *sets: int) -> None:
    """Hold a vote and a speech, and set the clock in the middle of each."""
    began = time.monotonic()
    await desk.ask(GiveFloorTo(person="A9", kind=RequestKind.DISCUSSION))
    given = time.monotonic()
    turn.set(sets[0])
    await asyncio.sleep(2)  # somebody speaks for two seconds
    least = time.monotonic() - given
    await desk.ask(EndSpeech(speech=desk.parts["floor"]["speech"]["id"]))
    most = time.monotonic() - began
    await desk.until(lambda parts: "A9" in parts["desk"]["speaking"])
    assert least <= desk.parts["desk"]["speaking"]["A9"]["used"] / SECOND <= most
    await desk.ask(PrepareVote(title="Ngân sách", seconds=VOTE_SECONDS))
    await desk.until(lambda parts: parts["vote"].get("stage") == "prepared")
    began = time.monotonic()
    await desk.ask(OpenVote(vote=desk.parts["vote"]["id"]))
    turn.set(sets[-1])
    await desk.until(lambda parts: parts["vote"]["stage"] == "closed", PATIENCE)
    assert time.monotonic() - began >= VOTE_SECONDS


@pytest.mark.parametrize(
    ("behind", "told"),
    [
        (HOUR, {"amiss": "behind", "count": 60, "unit": "minutes"}),
        (50 * HOUR, {"amiss": "behind", "count": 2, "unit": "days"}),
    ],
)
@pytest.mark.long
async def test_a_machine_behind_its_record(
    tmp_path: Path, behind: int, told: dict[str, object]
) -> None:
    with a_hub_at(tmp_path, -behind) as (hub, clock):
        async with hub.screen(CHAIR, "desk") as desk:
            await shows(desk, told, -behind)
            await desk.ask(OpenSitting(sitting="B1"))
            await desk.ask(StartItem(item="3"))
            opened = desk.parts["session"]["sittings"]["B1"]["opened_at"]
            await vote_and_speech(desk, clock, -behind, 0)
            await shows(desk, None, 0)
            spells = desk.parts["session"]["hours"]
            assert spells[-1]["since"] <= opened, "what was recorded before has its right hour too"


@needs("cc")
async def test_a_machine_that_sleeps_in_a_vote(tmp_path: Path) -> None:
    machine = Sleeper(tmp_path)
    with a_hub_of(tmp_path, machine.environment()) as hub:
        async with hub.screen(CHAIR, "desk") as desk:
            await desk.ask(OpenSitting(sitting="B1"))
            await desk.ask(StartItem(item="3"))
            await desk.ask(PrepareVote(title="Ngân sách", seconds=600))
            await desk.until(lambda parts: parts["vote"].get("stage") == "prepared")
            await desk.ask(OpenVote(vote=desk.parts["vote"]["id"]))
            machine.sleep(30)
            await shows(desk, None, 30)
            assert 0 < desk.parts["vote"]["closes_at"] - desk.beat["now"] < 570 * SECOND
            machine.sleep(HOUR)
            await desk.until(lambda parts: "interrupted_at" in parts["vote"])
            assert desk.parts["vote"]["stage"] == "open", "nobody could vote: the chair decides"
            await shows(desk, None, HOUR)


async def test_a_clock_that_is_set_in_a_sitting(tmp_path: Path) -> None:
    with a_hub_at(tmp_path, 0) as (hub, clock):
        async with hub.screen(CHAIR, "desk") as desk:
            await desk.ask(OpenSitting(sitting="B1"))
            await desk.ask(StartItem(item="3"))
            await vote_and_speech(desk, clock, HOUR, -HOUR)
            await shows(desk, {"amiss": "slow", "count": 60, "unit": "minutes"}, 0)
            clock.set(0)
            await shows(desk, None, 0)


async def test_who_came_in_by_a_flat_battery_stays_when_it_is_put_right(tmp_path: Path) -> None:
    with a_hub_at(tmp_path, -26 * YEAR) as (hub, clock):
        hub.clock.set_to(hub.clock.now() - 26 * YEAR * SECOND)  # what is dated from here on
        cookies = hub.cookies(CHAIR, Door.DESK)
        async with hub.screen_with(cookies, "desk") as desk:
            told = {"amiss": "slow", "count": 26, "unit": "years"}
            await shows(desk, told, 0, near=2 * PATIENCE)  # it goes on from the last event
            clock.set(0)
            await shows(desk, None, 0)
            await asyncio.sleep(2)  # the doors look twice a second
            assert not desk.closed.is_set()
        async with AsyncClient(base_url=hub.url, cookies=cookies, timeout=PATIENCE) as browser:
            assert (await browser.get("/desk")).status_code == 200


def comes(told: Callable[[], bool]) -> None:
    """Wait until something is told."""
    deadline = time.monotonic() + PATIENCE
    while not told():
        assert time.monotonic() < deadline
        time.sleep(0.1)


def test_the_terminal_says_what_is_wrong_and_that_it_is_no_more(tmp_path: Path) -> None:
    terminal = tmp_path / "terminal"

    def launch(arguments: list[str], environment: dict[str, str]) -> Process:
        command = [sys.executable, "-m", "nghitruong", *arguments]
        spoken = environment | {"NGHITRUONG_LANGUAGE": "vi"}
        with terminal.open("w") as out:
            return subprocess.Popen(command, env=spoken, stdout=out)

    with a_hub_at(tmp_path, -HOUR, launch) as (_, clock):
        comes(lambda: "chậm 60 phút so với giờ đã ghi trong hồ sơ" in terminal.read_text())
        clock.set(0)
        comes(lambda: "Đồng hồ máy chủ đã đúng." in terminal.read_text())


@pytest.mark.long
def test_the_demonstration_says_so_too(tmp_path: Path) -> None:
    clock = Clock(tmp_path / "clock")
    words = ("demo", "--data", str(tmp_path / "data"), "--port", str(free_port()))
    with running(*words, "--json") as served:
        served.told()
        served.stop()
    clock.set(-5 * 24 * HOUR)
    with running(*words, **clock.environment(), NGHITRUONG_LANGUAGE="vi") as served:
        said = iter(served.line, "")
        assert any("/demo" in line for line in said)
        assert any("chậm 5 ngày" in line for line in said)


@pytest.mark.long
async def test_who_came_in_by_a_slow_clock_stays_over_a_start_with_the_right_one(
    tmp_path: Path,
) -> None:
    slow = 5 * 24 * HOUR
    with a_hub_at(tmp_path, -slow) as (hub, clock):
        hub.clock.set_to(hub.clock.now() - slow * SECOND)
        cookies = hub.cookies(CHAIR, Door.DESK)
        async with hub.screen_with(cookies, "desk") as desk:
            await desk.until(lambda _: clock_of(desk))
        hub.stop()
        clock.set(0)
        await asyncio.to_thread(hub.start)
        async with AsyncClient(base_url=hub.url, cookies=cookies, timeout=PATIENCE) as browser:
            assert (await browser.get("/desk")).status_code == 200
