"""The desk's frame: keys that stay put, Enter, other acts, and what it says of people."""

import pytest
from playwright.async_api import Page

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.agenda.insertion import InsertItem
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.votes.vote_start import PrepareVote
from tests.chair_console.chamber import DISCUSSED, OPENED, PRESENT, Chamber, present
from tests.chair_console.page import from_menu, gold, other, press_gold, says, settled, sound
from tests.chair_console.test_sitting import REGISTERED, asks
from tests.delegate_ui.sitting import CHAIR, PHONG, SECRETARY, SITTING, SON, YEN
from tests.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]
TALKING = (present(*PRESENT), OPENED, DISCUSSED, REGISTERED, *asks(PHONG, YEN))
# Notes every arrangement that the keys of head and edge ever have.
WATCH = """() => {
  window.places = new Set();
  const fixed = '.facts > :not(.roll), .edge > .menu, .edge > .rest, .edge > .gold';
  const keys = () => [...document.querySelectorAll(fixed)];
  const place = (key) => [key.offsetLeft, key.offsetTop, key.offsetWidth, key.offsetHeight];
  const look = () => window.places.add(JSON.stringify(keys().map(place)));
  const all = { subtree: true, childList: true, attributes: true, characterData: true };
  new MutationObserver(look).observe(document.body, all);
}"""
UNCUT = "(one) => one.scrollHeight <= one.clientHeight + 1"
LONG = (
    "Nghị quyết quy định nội dung, mức chi và thẩm quyền quyết định nhiệm vụ và dự toán chi thường"
    " xuyên để mua sắm, sửa chữa, cải tạo, nâng cấp tài sản, trang thiết bị của các cơ quan và đơn"
    " vị thuộc phạm vi quản lý của tỉnh Hương Giang"
)


async def break_and_go_on(page: Page) -> None:
    """The second half of a double press adds no minutes; Enter, held, ends the break early."""
    await page.get_by_role("button", name="Giải lao", exact=True).click()
    await says(page, "Họp tiếp lúc")
    heard = "(key) => key.addEventListener('click', () => { window.longer = true })"
    await page.get_by_role("button", name="+ 5 phút").evaluate(heard)
    await page.mouse.down(click_count=2)
    await page.mouse.up(click_count=2)
    assert not await page.evaluate("window.longer")
    await sound(page, "edge-break")
    await settled(page, "Họp tiếp")
    await page.keyboard.down("Enter")
    await gold(page).get_by_text("Phạm Hữu Hồng Phong").wait_for()
    await page.keyboard.up("Enter")


@pytest.mark.long
async def test_no_key_moves_from_phase_to_phase_and_a_dashed_one_says_why(chamber: Chamber) -> None:
    await chamber.open(*TALKING)
    page = await chamber.desk()
    await page.evaluate(WATCH)
    await press_gold(page, "Phạm Hữu Hồng Phong")
    await page.locator(".undo").click()
    await page.locator(".undo").wait_for(state="detached")
    await says(page, "Đã lấy lại việc vừa làm")
    assert await page.locator(".queue > li").count() == 2
    await break_and_go_on(page)
    await chamber.ask(CHAIR, PrepareVote(title="Kéo dài phiên họp", seconds=300))
    await press_gold(page, "Mở biểu quyết")
    await page.get_by_role("button", name="Giải lao", exact=True).click(force=True)
    await says(page, "Cần đóng biểu quyết trước")
    await sound(page, "edge-voting")
    chamber.wire.silence()
    await page.locator(".stale .gold.lock").wait_for()
    assert len(await page.evaluate("[...window.places]")) == 1


async def test_enter_is_the_gold_keys_after_the_mouse_and_after_a_dialog(chamber: Chamber) -> None:
    await chamber.open(*TALKING, *asks(SON))
    page = await chamber.desk(theme="dark")
    await from_menu(page, ".side .ph", "Khóa đăng ký")
    await settled(page, "Phong")
    await page.keyboard.press("Enter")
    await settled(page, "Yến")
    await page.locator(".edge .menu > button").click()
    await page.get_by_role("search").get_by_role("textbox").fill("nghi")
    assert await page.locator(".others .listed").evaluate(UNCUT)
    await sound(page, "other-acts-found")
    await page.keyboard.press("Enter")
    radio = page.get_by_role("radio").first
    assert await radio.evaluate("(one) => getComputedStyle(one).colorScheme") == "dark"
    await sound(page, "break-form-dark")
    await page.keyboard.press("Escape")
    await page.locator("dialog").wait_for(state="detached")
    await page.keyboard.press("Enter")
    await settled(page, "Sơn")
    await page.keyboard.press("Tab")
    await gold(page).get_by_text("Enter").wait_for(state="hidden")


async def test_space_stops_the_clock_after_the_mouse_has_pressed_the_gold_key(
    chamber: Chamber,
) -> None:
    await chamber.open(*TALKING)
    page = await chamber.desk()
    await press_gold(page, "Phạm Hữu Hồng Phong")
    offered = await settled(page, "Yến")
    await page.keyboard.press("Space")
    await page.get_by_role("button", name="Tính giờ tiếp").wait_for()
    await settled(page, "Mời phát biểu tiếp")
    await page.keyboard.press("Space")
    assert await settled(page, "Yến") == offered


async def test_a_long_title_stands_whole_and_the_chair_prints(chamber: Chamber) -> None:
    await chamber.open(present(*PRESENT), OPENED)
    inserted = await chamber.ask(CHAIR, InsertItem(title=LONG, minutes=6, reason="Bổ sung"))
    await chamber.ask(CHAIR, StartItem(item=f"new-{inserted['number']}"))
    page = await chamber.desk()
    assert await page.get_by_role("heading", name=LONG).evaluate(UNCUT)
    await other(page, "In văn bản")
    await sound(page, "title-whole")
    page.context.set_default_timeout(PATIENCE_MS)  # the PDF opens in another tab
    async with page.context.expect_event("response", lambda one: "/pdf" in one.url) as printed:
        await page.get_by_role("button", name="Kết quả đã công bố").click()
    assert (await printed.value).headers["content-type"] == "application/pdf"


async def test_one_goes_home_and_is_shut_out_and_a_mandate_ends(chamber: Chamber) -> None:
    await chamber.open(*TALKING, demonstration=True)
    page, tablet = await chamber.desk(SECRETARY), await chamber.screen(PHONG)
    for act, name in (
        ("Chuyển sang dự tại nhà", "Phạm Hữu Hồng Phong"),
        ("Thôi làm nhiệm vụ đại biểu", "Cao Đình Quốc Sơn"),
    ):
        await other(page, act)
        await page.locator(".side .go", has_text=name).first.click()
    dialog = page.get_by_role("dialog", name=name)
    await dialog.get_by_role("textbox").fill("Chuyển công tác")
    await dialog.get_by_role("button", name=act).click()
    await page.locator(".top").get_by_text("79/84 có mặt").wait_for()
    await tablet.closed.wait()  # it comes back with the eyes of those afar
    await chamber.ask(CHAIR, DecidePrivacy(sitting=SITTING, closed=True, reason="Nhân sự"))
    await other(page, "Đăng ký phát biểu")
    await page.locator(".side .ps", has_text="Phong").get_by_text("không dự họp kín").wait_for()
    await page.locator(".queue > .first").get_by_text("Yến").wait_for()
    await page.locator(".legend").get_by_text("Không dự họp kín").wait_for()
    await from_menu(page, ".top", "Chú giải sơ đồ")
    await page.locator(".side .legend").wait_for()
    assert await page.locator(".side .legend b").all_inner_texts() == ["1", "78", "0", "5", "1"]
    await sound(page, "shut-out")
