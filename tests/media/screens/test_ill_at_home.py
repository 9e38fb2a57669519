"""A delegate falls ill: sent home from the desk, signs in there, is heard, raises a hand."""

import asyncio
from pathlib import Path

import pytest
from msgspec.structs import replace
from playwright.async_api import Page

from hub.auth import accounts
from hub.auth.audit import ActingUser
from hub.auth.service import Door
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import Form
from hub.meeting.media.admission import Admit
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.speaking.floor import EndSpeech, GiveFloor, GiveFloorTo
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.speaking.speakers import AskFor
from hub.meeting.votes.hands import ConfirmCount, EnterHands
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.delegate_ui.conftest import RESTED
from tests.delegate_ui.sitting import (
    CHAIR,
    DISCUSSION,
    HA,
    NAMED,
    OPERATOR,
    REMOTE,
    RESOLUTION_TITLE,
    SECRETARY,
    SITTING,
    SON,
)
from tests.media.machines import Machine, a_machine, allow_devices
from tests.media.screens.lobby_bell_helpers import looks_right, sitting
from tests.media.through_hub import Hall, HybridScreen, a_hall
from tests.support.pace import PATIENCE, PATIENCE_MS

pytestmark = [
    pytest.mark.slow,
    pytest.mark.no_cover,
    pytest.mark.timeout(300),
    pytest.mark.usefixtures("bundled"),
]


async def press(page: Page, name: str) -> None:
    await page.evaluate(RESTED)
    await page.get_by_role("button", name=name).click()


async def signs_in(hall: Hall, machine: Machine) -> Page:
    """Sign in with number and PIN, on a device that the hub has never seen."""
    issuing = (hall.hub.doors, HA, ActingUser("admin", ""), hall.hub.clock.now())
    pin = await asyncio.to_thread(accounts.new_pin, *issuing)
    page = await machine.browser.new_page()
    page.set_default_timeout(PATIENCE_MS)
    await allow_devices(page)
    await page.goto(f"{hall.hub.url}/sign-in")
    await page.fill("#number", HA)
    await page.locator(".gold").click()
    await page.fill("#pin", pin)
    await page.locator(".gold").click()
    await page.wait_for_url("**/tablet")
    return page


async def enters(home: Page, desk: Page) -> None:
    await home.locator(".gold", has_text="Tham gia từ xa").wait_for()
    await press(home, "Tham gia từ xa")
    await home.get_by_text("Có hình, micro vẫn đóng").wait_for()
    await press(home, "Xin vào phòng họp")
    await home.get_by_text("Trần Thị Thư").wait_for()
    await press(desk, "1 người chờ vào")
    await desk.locator(".in-lobby .film:not(.dark)").wait_for()
    await looks_right(desk, "face")
    await press(desk, "Cho vào")
    await desk.locator(".side.afar .hd").get_by_role("button").click()


async def test_from_the_queue_home_and_from_the_seat_plan_back(tmp_path: Path) -> None:
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall, a_machine(camera=True) as pc:
        await sitting(hall)
        chair, office = await hall.screen(CHAIR, "desk"), await hall.screen(SECRETARY, "desk")
        await chair.ask(StartItem(item=DISCUSSION))
        await chair.ask(OpenRegistration())
        request, _ = [await office.ask(AskFor(person=who)) for who in (HA, SON)]
        desk = await pc.open(hall, "/desk", SECRETARY, Door.DESK)
        await desk.locator(".queue > .first").get_by_role("button").click()
        await desk.get_by_role("menuitem", name="Chuyển sang dự tại nhà").click()
        await attends(chair, "online")
        await enters(home := await signs_in(hall, pc), desk)
        await is_first_and_at_home(desk)
        await (await pc.open(hall, "/display", "W1", Door.WALL)).mouse.click(9, 9)
        await chair.ask(GiveFloor(request=str(request["number"])))
        await press(home, "Mở micro, phát biểu")
        await home.get_by_text("Hội trường nghe rõ").first.wait_for()
        assert await pc.card.sounds()
        await chair.ask(EndSpeech(speech=chair.parts["floor"]["speech"]["id"]))
        await votes(home, chair)
        await desk.locator(f".seat[aria-label*='{NAMED[HA]}']").click()
        await looks_right(desk, "person")
        await press(desk, "Trở lại dự tại hội trường")
        await attends(chair, "present")
        await chair.until(lambda parts: parts["link"]["connected"] == [], PATIENCE)


async def is_first_and_at_home(desk: Page) -> None:
    first = desk.locator(".queue > .first", has_text=NAMED[HA])
    await first.wait_for()
    await first.locator(".vh", has_text="Tại nhà").wait_for(state="attached")


async def votes(home: Page, chair: HybridScreen) -> None:
    vote = str((await chair.ask(PrepareVote(title=RESOLUTION_TITLE, form=Form.HANDS)))["number"])
    await chair.ask(OpenVote(vote=vote))
    await home.locator(".cover").get_by_text("Tán thành", exact=True).click()
    await chair.until(lambda parts: parts["vote"]["afar"]["home"]["in_favour"] == 1, PATIENCE)
    await looks_right(home, "hands-inside")
    await chair.ask(AnnulVote(vote=vote, reason="Chỉ là thử"))


async def attends(chair: HybridScreen, kind: str) -> None:
    await chair.until(lambda parts: parts["attendance"]["people"][HA]["kind"] == kind, PATIENCE)
    assert chair.parts["attendance"]["present"] == 80


async def counts_the_room(room: Page) -> None:
    await press(room, "Thêm một: Tán thành")
    await room.get_by_text("Mới đếm 1 trong 2 đại biểu.").wait_for()
    assert await room.get_by_role("button", name="Báo số giơ tay").is_disabled()
    await press(room, "Thêm một: Không biểu quyết")
    await looks_right(room, "hands-room")
    await press(room, "Báo số giơ tay")


async def counts_the_hall(desk: Page) -> None:
    await desk.get_by_text("Điểm cầu chưa báo").wait_for()
    await desk.locator(".lists").get_by_text(NAMED[HA]).wait_for()
    await press(desk, "Nhập kết quả kiểm phiếu")
    await desk.get_by_label("Tán thành", exact=True).fill("79")
    await looks_right(desk, "hands-desk")
    await press(desk, "Ghi nhận")


@pytest.mark.long
async def test_a_show_of_hands_in_three_places(tmp_path: Path) -> None:
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall, a_machine() as pc:
        await sitting(hall, HA)
        for who in (REMOTE, "D85"):
            await (await hall.screen(who)).ask(CheckIn(sitting=SITTING))
        home = await pc.open(hall, "/tablet", HA, Door.SEAT, (390, 844))
        room = await pc.open(hall, "/tablet", OPERATOR, Door.DESK, (1280, 800))
        chair = await hall.screen(CHAIR, "desk")
        asked = await chair.ask(PrepareVote(title=RESOLUTION_TITLE, form=Form.HANDS))
        await chair.ask(OpenVote(vote=(vote := str(asked["number"]))))
        await counts_the_hall(desk := await pc.open(hall, "/desk", SECRETARY, Door.DESK))
        await home.locator(".cover").get_by_text("Không tán thành", exact=True).click()
        await desk.locator(".lists").get_by_text(NAMED[HA]).wait_for(state="detached")
        await looks_right(home, "hands-home")
        await looks_right(desk, "hands-entered")
        await counts_the_room(room)
        await chair.until(lambda parts: parts["vote"]["entry"]["abstain"] == 1, PATIENCE)
        await chair.ask(ConfirmCount(vote=vote, entry=chair.parts["vote"]["entry"]["id"]))
        await chair.ask(DeclareResult(vote=vote))
        tally = {"in_favour": 80, "against": 1, "abstain": 1, "not_voted": 0}
        await chair.until(lambda parts: parts["vote"].get("tally") == tally)


@pytest.mark.long
async def test_whoever_is_called_before_joining_is_led_in(tmp_path: Path) -> None:
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall, a_machine() as pc:
        await sitting(hall, HA)
        home = await pc.open(hall, "/tablet", HA, Door.SEAT, (390, 844))
        desk = await pc.open(hall, "/desk", CHAIR, Door.DESK)
        await allow_devices(home)
        chair = await hall.screen(CHAIR, "desk")
        await chair.ask(GiveFloorTo(person=HA))
        await home.get_by_text("Máy này chưa vào phòng họp").wait_for()
        await chair.until(lambda parts: "ends_at" not in parts["floor"]["speech"], PATIENCE)
        for page in (home, desk):
            await page.get_by_text("chưa chạy").first.wait_for()
        await looks_right(home, "unjoined-home")
        await looks_right(desk, "unjoined-desk")
        await press(home, "Thử tiếng và hình trước")
        await press(home, "Xin vào phòng họp")
        await chair.until(lambda parts: parts["link"].get("waiting"), PATIENCE)
        await chair.ask(Admit(people=(HA,)))
        await home.get_by_role("button", name="Mở micro, phát biểu").wait_for()
        await home.get_by_role("button", name="Thiếu hình").wait_for()
        await desk.locator(".hallplan").get_by_role("button", name="Dự từ xa").click()
        await sends_out_at_the_second_try(desk, home, chair)


async def sends_out_at_the_second_try(desk: Page, home: Page, chair: HybridScreen) -> None:
    """Each letter of the reason would be a shortcut, and its Enter the gold key."""
    await press(desk, f"Mời {NAMED[HA]} ra ngoài")
    await looks_right(desk, "unjoined-send-out")
    assert await desk.get_by_label("Lý do mời").evaluate("(one) => one.offsetWidth") > 200
    await desk.get_by_role("button", name="Hủy", exact=True).click()
    await press(desk, f"Mời {NAMED[HA]} ra ngoài")
    await desk.get_by_label("Lý do mời").wait_for()
    await desk.keyboard.type("mu")
    assert await desk.get_by_label("Lý do mời").input_value() == "mu"
    await desk.keyboard.press("Enter")
    await home.locator(".af[data-state='waiting']").wait_for()
    await chair.until(lambda parts: parts["link"].get("waiting"), PATIENCE)


@pytest.mark.long
async def test_hands_told_by_telephone_are_entered_at_the_chairs_desk(tmp_path: Path) -> None:
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall, a_machine() as pc:
        await sitting(hall, HA)
        chair, desk = (
            await hall.screen(CHAIR, "desk"),
            await pc.open(hall, "/desk", CHAIR, Door.DESK),
        )
        asked = await chair.ask(PrepareVote(title=RESOLUTION_TITLE, form=Form.HANDS))
        await chair.ask(OpenVote(vote=str(asked["number"])))
        await desk.get_by_role("button", name="Nhập kết quả kiểm phiếu").wait_for()
        await press(desk, "Nhập kết quả kiểm phiếu")
        await desk.get_by_role("button", name="Dùng thử, không cần thẻ").first.click()
        for place, count in enumerate(("80", "0", "0")):
            await desk.locator(".count td input").nth(place).fill(count)
        await desk.get_by_label("Có nơi báo qua điện thoại").check()
        await desk.get_by_text("80/80").wait_for()
        await looks_right(desk, "unjoined-telephone")
        await press(desk, "Xong, ghi số liệu")
        await chair.until(lambda parts: parts["vote"]["afar"]["settled"], PATIENCE)
        assert chair.parts["vote"]["entry"]["in_favour"] == 80


@pytest.mark.long
async def test_home_and_room_are_told_that_the_sums_were_entered_whole(tmp_path: Path) -> None:
    async with a_hall(tmp_path, NGHITRUONG_LANGUAGE="vi") as hall, a_machine() as pc:
        await sitting(hall, HA)
        await (await hall.screen(REMOTE)).ask(CheckIn(sitting=SITTING))
        home = await pc.open(hall, "/tablet", HA, Door.SEAT, (390, 844))
        room = await pc.open(hall, "/tablet", OPERATOR, Door.DESK, (1280, 800))
        chair, secretary = await hall.screen(CHAIR, "desk"), await hall.screen(SECRETARY, "desk")
        asked = await chair.ask(PrepareVote(title=RESOLUTION_TITLE, form=Form.HANDS))
        await chair.ask(OpenVote(vote=(vote := str(asked["number"]))))
        whole = EnterHands(vote=vote, in_favour=70, against=0, abstain=0)
        await secretary.ask(whole)
        for page in (home, room):
            await page.get_by_text("Thư ký đã nhập tổng số của mọi nơi").first.wait_for()
        report = room.get_by_role("button", name="Báo số giơ tay")
        assert await report.count() == 0
        assert await home.get_by_role("button", name="Không tán thành").is_disabled()
        await looks_right(home, "hands-settled")
        await secretary.ask(replace(whole, hall_only=True))
        await report.wait_for()
        await home.get_by_role("button", name="Không tán thành").click()
        await chair.until(lambda parts: parts["vote"]["entry"]["against"] == 1, PATIENCE)
