"""From a session's file to its export: in UTC, by a wrong clock, on a network that comes late."""

import asyncio
import json
import re
import tomllib
from contextlib import AsyncExitStack
from datetime import datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest
from playwright.async_api import Page

from hub.meeting.sitting.attendance import CheckIn
from nghitruong.demo.screen import SocketScreen
from tests.chair_console.page import TAKEN, end_sitting, gold, other, press_gold, settled
from tests.delegate_ui.conftest import Tablet
from tests.elsewhere.devices import Devices, ordinary_devices, programs
from tests.elsewhere.machine import PATIENCE, URL, Machine
from tests.media.at_home import (
    opens_microphone,
)
from tests.media.clips.tones import heard
from tests.media.engines.helpers import a_tone
from tests.media.screens.afar_helpers import entered, let_in
from tests.office.secretariat import ONE, read_pdf
from tests.office.sessions.session.people.helpers import pin_on
from tests.screens.whole_sitting_helpers import cast
from tests.support.browsing import ROOT
from tests.support.days import day_ahead
from tests.support.machine import needs
from tests.support.places import places
from tests.support.servers import wait_until

LONGEST = 1800  # seconds
# Alone, because beside other tests the installation and the sitting exceed CI's limit.
pytestmark = [
    pytest.mark.slow,
    pytest.mark.alone,
    pytest.mark.no_cover,
    pytest.mark.timeout(LONGEST),
]

CHAIR, SPEAKER, SPEAKERS_NUMBER, SPEAKERS_NAME = "HG001", "HG067", "67", "Hồ Văn Nhấp"
# A small council: test_whole_sitting.py has the 85, and this runs once for each Python.
OTHERS = [f"HG{number:03d}" for number in range(1, 9)]
BEHIND = 200 * 86_400
HALL = ZoneInfo("Asia/Ho_Chi_Minh")
A_SPEECH = 12_000  # bytes of Opus: some seconds
HELD = "document.querySelector('.edge .gold.wait')"


@needs("network namespaces", "chromium", "certutil")
async def test_the_main_acts(installed: Path, tmp_path: Path) -> None:
    with places(2) as (cupboard, hall), hall.inside():
        machine = Machine(installed, tmp_path, cupboard)
        machine.plug_in(hall)
        prepare(machine)
        async with AsyncExitStack() as closing:
            with machine.serving():  # the evening before: codes of phones need a right clock
                browsers = ordinary_devices(tmp_path, machine.authority, a_tone(tmp_path))
                devices = await closing.enter_async_context(browsers)
                office = await devices.staff(machine.says(rf"({URL}/set-up/\S+)\s"))
                desk = await chairs_desk(devices, office)
            machine.clock.set(-BEHIND)
            with machine.serving():
                await sit(machine, devices, office, desk)
                (tmp_path / "copies").mkdir()
                machine.typed("backup --data data copies")
        prove(machine)


def prepare(machine: Machine) -> None:
    """Bring in nine of the demonstration's delegates for a discussion and a vote."""
    project = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]
    assert machine.typed("--version").split()[:2] == ["nghitruong", project["version"]]
    file, day = json.loads((ROOT / "nghitruong/demo/council.json").read_bytes()), day_ahead(0)
    file["session"] |= {"start": day, "end": day, "delegates_total": 9}
    del file["discussion_groups"]
    file["sittings"] = [file["sittings"][0] | {"date": day}]
    file["delegates"] = [one for one in file["delegates"] if one["id"] in (*OTHERS, SPEAKER)]
    file["people"] = [one for one in file["people"] if one["role"] == "clerk"]
    file["agenda"] = [
        {"order": 1, "sitting": "B1", "kind": "plenary_discussion", "title": "Thảo luận chung"},
        {"order": 2, "sitting": "B1", "kind": "vote", "title": "Nghị quyết về ngân sách"},
    ]
    (machine.home / "kỳ-họp.json").write_text(json.dumps(file))
    assert machine.typed("import --data data kỳ-họp.json") == "1\n"


async def sit(machine: Machine, devices: Devices, office: Page, desk: Page) -> None:
    """Hold the sitting with one delegate in a browser, from afar, and eight on sockets."""
    pin = await printed_pin(office)
    others = await programs(office, OTHERS, machine.authority)
    wall = await devices.wall(office)
    await desk.goto("/desk")
    tablet = Tablet(await devices.delegate(SPEAKERS_NUMBER, pin))
    await desk.get_by_text("Đồng hồ máy chủ chậm").first.wait_for()
    async with AsyncExitStack() as closing:
        for screen in others:
            await closing.enter_async_context(screen)
            await screen.ask(CheckIn(sitting="B1"))
        await tablet.due("Điểm danh có mặt")
        await desk.get_by_text("9/9").first.wait_for()
        await hold_gold(desk, "Khai mạc phiên họp")
        await speak(machine, desk, wall, tablet)
        await vote(desk, wall, tablet, others)
    await end_sitting(desk)
    await desk.get_by_role("dialog").get_by_role("button", name="Chỉ kết thúc phiên này").click()
    await settled(desk, "Bế mạc kỳ họp")
    await print_roll(office)
    await hear_again(desk, machine.home / "speech.mp3")


async def printed_pin(office: Page) -> str:
    """Print the speaker's card, and return the PIN on its slip."""
    await office.goto(f"{ONE}/cards?person={SPEAKER}")
    async with office.expect_download() as coming:
        await office.locator(".gold").click()
    return pin_on((await (await coming.value).path()).read_bytes())


async def chairs_desk(devices: Devices, office: Page) -> Page:
    await office.goto(f"/office/people/{CHAIR}")
    await office.locator("form[action$='/set-up'] button").click()
    return await devices.staff(await office.inner_text("code.long"))


async def hold_gold(desk: Page, words: str) -> None:
    """Take the next act whether it is due at this hour or has to be held."""
    act = await settled(desk, words)
    await gold(desk).hover()
    await desk.mouse.down()
    await desk.wait_for_function(f"act => ({TAKEN})(act) || !{HELD}", arg=act)
    await desk.mouse.up()
    await desk.wait_for_function(TAKEN, arg=act)


async def speak(machine: Machine, desk: Page, wall: Page, tablet: Tablet) -> None:
    await hold_gold(desk, "Thảo luận chung")
    # This one delegate answers "Allow" to the browser's question.
    await tablet.page.context.grant_permissions(["camera", "microphone"], origin=URL)
    await entered(tablet.page)
    await let_in(desk)
    await desk.keyboard.press("Escape")
    await desk.get_by_role("button", name="Mở đăng ký", exact=True).click()
    await tablet.due("Đăng ký phát biểu")
    await press_gold(desk, SPEAKERS_NAME)
    await opens_microphone(tablet.page)
    await wall.get_by_text(SPEAKERS_NAME.split()[-1]).first.wait_for()

    def has_spoken() -> bool:
        voices = machine.home.glob("data/recordings/1/B1/voice-*.opus")
        return sum(file.stat().st_size for file in voices) > A_SPEECH

    await asyncio.to_thread(wait_until, has_spoken, PATIENCE)
    await press_gold(desk, "Cảm ơn đại biểu")


async def vote(desk: Page, wall: Page, tablet: Tablet, others: list[SocketScreen]) -> None:
    pass_over = desk.get_by_role("button", name="Bỏ qua gợi ý")
    await pass_over.click()
    await hold_gold(desk, "Mục tiếp theo")
    await settled(desk, "Biểu quyết toàn văn dự thảo")
    await other(desk, "Chuẩn bị biểu quyết")  # gold's would end before a busy machine has voted
    await desk.locator("dialog[open] input[type=number]").fill("900")
    await desk.locator("dialog[open] button").last.click()
    await press_gold(desk, "Mở biểu quyết")
    await tablet.choice("against").click()
    await tablet.mine("Đã ghi nhận lúc")
    for screen in others:
        await cast(screen)
    await press_gold(desk, "Đóng biểu quyết")
    await press_gold(desk, "Công bố kết quả")
    await wall.get_by_text("Tán thành đạt 88,89").first.wait_for()


async def print_roll(office: Page) -> None:
    await office.goto(f"{ONE}/paper")
    paper = " ".join(read_pdf(await fetched(office, f"{ONE}/paper/roll/pdf")).split())
    assert SPEAKERS_NAME in paper
    printed = re.findall(r"\d\d:\d\d:\d\d \d\d/\d\d/\d{4}", paper)[-1]
    assert_of_this_hour(datetime.strptime(printed, "%H:%M:%S %d/%m/%Y").replace(tzinfo=HALL))


async def hear_again(desk: Page, file: Path) -> None:
    """Wait until the hub has cut the sitting by itself, and find the speaker's tone in the clip."""
    await desk.goto(f"{ONE}/recordings/B1")
    clip = await desk.locator("a[href*='speech-'][href*='.mp3']").first.get_attribute("href")
    assert clip is not None
    await asyncio.to_thread(file.write_bytes, await fetched(desk, clip))
    assert 600 in {one.tone for one in heard(file, 440, 600, 1000)}


async def fetched(page: Page, path: str) -> bytes:
    return bytes(await page.evaluate("async at => [...await (await fetch(at)).bytes()]", path))


def prove(machine: Machine) -> None:
    """Export the record, and see that its copy holds all that was exported."""
    machine.typed("export --data data --output session.json")
    [copy] = (machine.home / "copies").glob("nghitruong-*[0-9]")
    machine.typed(f"verify --data copies/{copy.name} --witness session.json")
    record = json.loads((machine.home / "session.json").read_bytes())
    [speech], [held] = record["speeches"], record["votes"]
    assert speech["person"] == SPEAKER
    assert 1000 < speech["spoken_ms"] < LONGEST * 1000
    assert (held["tally"]["in_favour"], held["tally"]["against"]) == (8, 1)
    assert held["result"]["passed"]
    assert_of_this_hour(datetime.fromisoformat(held["declared_at"]))


def assert_of_this_hour(moment: datetime) -> None:
    """See that neither the machine's zone nor its clock has dated something."""
    assert abs(datetime.now(HALL) - moment) < timedelta(seconds=LONGEST), moment
