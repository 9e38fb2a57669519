"""A vote at the chair's desk: its list, its lost quorum, its paper figures, its sentence."""

import asyncio

import pytest
from playwright.async_api import Page

from hub.auth import accounts
from hub.auth.audit import ActingUser
from hub.auth.service import Door
from hub.meeting.kinds import Form, SubjectKind
from hub.meeting.personnel.sheet_setup import PrepareRating
from hub.meeting.sitting.attendance import LeaveEarly
from hub.meeting.sitting.sittings import SuspendSitting
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Subject
from hub.meeting.votes.vote_start import PrepareVote
from tests.chair_console.chamber import OPENED, PRESENT, Chamber, present
from tests.chair_console.page import gold, press_gold, says, skip_printing, sound, unfold_hall
from tests.chair_console.series_helpers import LIST
from tests.chair_console.voting_helpers import BEGUN, VOTERS, prepared, press, vote_of
from tests.delegate_ui.sitting import CHAIR, CLERK, CLERK_2, RESOLUTION, SITTING, YEN
from tests.hub.meeting.personnel.ratings import RATED, office_holders
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]
ENTER = "Nhập kết quả kiểm phiếu"


async def shows_card(chamber: Chamber, page: Page, person: str) -> None:
    """Type a card and a PIN as a reader and a keypad do."""
    issuing = (chamber.hub.doors, person, ActingUser("admin", ""), chamber.hub.clock.now())
    await page.get_by_label("Thẻ hoặc số đại biểu").focus()
    for issue in (accounts.new_card, accounts.new_pin):
        await page.keyboard.type(await asyncio.to_thread(issue, *issuing) + "\n")


async def types(page: Page, *figures: int | str, look: str = "") -> None:
    """Enter figures down the column and hand them in."""
    await page.locator(".count input:focus").wait_for()
    await page.keyboard.type("".join(f"{figure}\n" for figure in figures))
    if look:
        await sound(page, look)
    await page.keyboard.press("Enter")
    await page.locator(".count input").first.wait_for(state="detached")


async def read_aloud(page: Page, look: str) -> str:
    await press_gold(page, "Công bố kết quả")
    words = await page.get_by_role("region", name="Đọc trước hội trường").inner_text()
    await sound(page, look)
    return " ".join(words.split())


async def comes_back(chamber: Chamber, person: str) -> None:
    """Check in again on a tablet, which the halted vote must not cover."""
    cookies = await asyncio.to_thread(chamber.hub.cookies, person, Door.SEAT, person)
    url = chamber.wire.url
    async with await chamber.browser.new_context() as context:
        await context.add_cookies([{"name": k, "value": v, "url": url} for k, v in cookies.items()])
        tablet = await context.new_page()
        tablet.set_default_timeout(PATIENCE_MS)
        await tablet.goto(f"{url}/tablet")
        await press_gold(tablet, "Điểm danh")
        await tablet.locator(".cover").get_by_text("do không còn đủ túc số").wait_for()


async def test_after_a_refusal_the_next_card_or_pin_needs_no_click(chamber: Chamber) -> None:
    await chamber.open(present(*PRESENT), OPENED, BEGUN, prepared(form=Form.PAPER))
    page = await chamber.desk()
    page.context.set_default_timeout(PATIENCE_MS)  # the PDF opens in another window
    async with page.context.expect_event("response", lambda one: "/pdf" in one.url) as printed:
        await press_gold(page, "In phiếu")
    ballots = await printed.value
    assert "/paper/ballots/pdf" in ballots.url
    assert ballots.headers["content-type"] == "application/pdf"
    await press_gold(page, "Mở biểu quyết")
    await press_gold(page, ENTER)
    await shows_card(chamber, page, YEN)
    await page.get_by_role("alert").get_by_text("Chỉ thành viên Ban kiểm phiếu").wait_for()
    issuing = (chamber.hub.doors, CLERK, ActingUser("admin", ""), chamber.hub.clock.now())
    card = await asyncio.to_thread(accounts.new_card, *issuing)
    pin = await asyncio.to_thread(accounts.new_pin, *issuing)
    await page.keyboard.type(f"{card}\n{pin}0")
    assert await page.get_by_label("Thẻ hoặc số đại biểu").input_value() == card
    await page.get_by_role("button", name="Bắt đầu nhập").click()
    await page.get_by_text("Mã PIN không đúng.").wait_for()
    await page.keyboard.type(f"{pin}\n")
    await page.locator(".count input:focus").wait_for()


async def test_a_lost_quorum_waits_for_the_chair_and_gold_leads_on(chamber: Chamber) -> None:
    await chamber.open(present(*PRESENT[:57]), OPENED, BEGUN, prepared(seconds=600))
    page = await chamber.desk(theme="dark")
    await press_gold(page, "Mở biểu quyết")
    await press(chamber, await vote_of(chamber, "open"), *VOTERS[:3])
    await chamber.ask(PRESENT[20], LeaveEarly(sitting=SITTING), "tablet")
    await page.get_by_text("Có mặt 56/85, cần 57: thiếu 1 đại biểu.").wait_for()
    await unfold_hall(page)
    await page.locator(".w-preview").get_by_text("Thiếu túc số").wait_for()
    await sound(page, "quorum-lost")
    await page.get_by_role("button", name="Chờ đủ túc số").click()
    await says(page, "Đang chờ đủ túc số")
    await comes_back(chamber, PRESENT[20])
    await press_gold(page, "Tiếp tục biểu quyết")
    await page.locator(".pressed .fg", has_text="3/57").wait_for()
    await chamber.ask(PRESENT[21], LeaveEarly(sitting=SITTING), "tablet")
    await page.get_by_role("button", name="Hủy, biểu quyết lại").click()
    await page.get_by_role("dialog").get_by_role("button", name="Hủy biểu quyết").click()
    await page.get_by_text("Lý do: Không còn đủ túc số khi đang biểu quyết").wait_for()


@pytest.mark.long
async def test_two_enter_paper_figures_at_the_chairs_desk_also_in_a_break(chamber: Chamber) -> None:
    await chamber.open(present(*PRESENT), OPENED, BEGUN, prepared(form=Form.PAPER))
    page = await chamber.desk()
    assert "sẵn sàng" not in (await page.locator(".col.middle").inner_text()).lower()
    await skip_printing(page)
    await press_gold(page, "Mở biểu quyết")
    for person, figures in ((CLERK, (62, 14, 3)), (CLERK_2, (62, 13, 4))):
        await press_gold(page, ENTER)
        await shows_card(chamber, page, person)
        await types(page, 80, 80, 1, *figures, look="paper-figures")
    await gold(page).get_by_text("Hai lần nhập khác nhau ở 2 chỗ").wait_for()
    await chamber.ask(CHAIR, SuspendSitting(sitting=SITTING))
    await page.locator(".edge .gold[data-act^=resume]").wait_for()
    await page.get_by_role("button", name="Xác nhận người nhập số liệu").click()
    await shows_card(chamber, page, CLERK_2)
    await types(page, 14, 3, look="paper-differs")
    await press_gold(page, "")
    assert "Có 62 đại biểu tán thành, bằng 72,94 %" in await read_aloud(page, "paper-declared")


def list_by_hands(meeting: Meeting) -> PrepareVote:
    about = Subject(kind=SubjectKind.CONSENT, of=next(iter(meeting.procedure.series)))
    return PrepareVote(title=LIST.title, form=Form.HANDS, about=about)


@pytest.mark.long
async def test_a_visitor_in_the_chair_takes_a_list_by_hands_and_a_rating(chamber: Chamber) -> None:
    script = (present(*PRESENT), OPENED, BEGUN, (CHAIR, LIST), (CHAIR, list_by_hands))
    await chamber.open(*script, demonstration=True, committee_needed=False)
    page = await chamber.desk()
    await page.get_by_role("button", name="Tách ra: Nghị quyết về nội dung thứ 47").click()
    await page.get_by_label("Ai đề nghị tách?").select_option(YEN)
    await page.get_by_role("button", name="Tách", exact=True).click()
    await says(page, "Đọc tên 5 dự thảo rồi mở")
    await sound(page, "list-ready")
    await press_gold(page, "Mở biểu quyết")
    await tries(page, 61, 9, 7, look="hands-figures")
    await press_gold(page, "Xác nhận kết quả kiểm phiếu")
    words = await read_aloud(page, "list-declared")
    assert "đã thông qua 5 nghị quyết: Nghị quyết về nội dung thứ 48;" in words
    await chamber.ask(CHAIR, PrepareRating(title=RATED, item=RESOLUTION, persons=office_holders(2)))
    await skip_printing(page)
    await press_gold(page, "Mở biểu quyết")
    figures = 80, 80, 79, 1, 60, 15, 4, "", 10, 23, 45, 1  # invalid lines may be left blank
    await tries(page, *figures, look="")
    await page.get_by_text("đã nhập, còn che").first.wait_for()  # until then, the first is offered
    await tries(page, *figures, look="sheet-figures")
    assert "có thể xin từ chức" in await read_aloud(page, "rating-declared")


async def tries(page: Page, *figures: int | str, look: str) -> None:
    await press_gold(page, ENTER)
    if look:
        await sound(page, "counter")
    await page.get_by_role("button", name="Dùng thử, không cần thẻ").first.click()
    await types(page, *figures, look=look)
