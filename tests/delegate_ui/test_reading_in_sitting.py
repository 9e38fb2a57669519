"""What the reader does when something happens in the sitting."""

import asyncio

import pytest

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import RequestKind
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from tests.delegate_ui.conftest import RESTED, Hall, Tablet
from tests.delegate_ui.look_helpers import looked_over
from tests.delegate_ui.reading import (
    DRAFT,
    at_page,
    box_of,
    from_contents,
    paperless,
    reads,
    revise_and_compare,
    row,
    searches,
)
from tests.delegate_ui.sitting import HA, INVITEE, RESOLUTION, SITTING

pytestmark = [pytest.mark.long, pytest.mark.timeout(120)]

# In the moment in which the vote appears: one whole press, and one finger that stays down.
HASTY = """() => new MutationObserver((_, watcher) => {
  const choice = document.querySelector('.ch.against');
  if (!choice) return;
  watcher.disconnect();
  choice.click();
  choice.dispatchEvent(new PointerEvent('pointerdown', { bubbles: true }));
}).observe(document.body, { childList: true, subtree: true })"""
LIFTED = """(choice) => {
  choice.dispatchEvent(new PointerEvent('pointerup', { bubbles: true }));
  choice.dispatchEvent(new MouseEvent('click', { bubbles: true, detail: 1 }));
}"""
FEELS = "window.shaken = []; navigator.vibrate = (pattern) => shaken.push(pattern);"
SPEECH = "Kính thưa Chủ tọa kỳ họp,\nTôi xin nói về kè sông Trầm.\nXin cảm ơn."


async def test_when_the_item_changes_my_page_stays_and_the_edge_offers_the_new_one(
    hall: Hall,
) -> None:
    async with paperless(hall) as papers:
        papers.keep(3, "never")  # or its copy may come first, and nothing is asked for any more
        tablet = await hall.tablet()
        await reads(tablet, 2)
        fetches = tablet.page.expect_request_finished
        async with (
            fetches(lambda one: "/versions/3?" in one.url),
            fetches(lambda one: "/3/pages/1?" in one.url),
        ):
            await hall.ask(StartItem(item=RESOLUTION))
        await tablet.says("Mục 46")
        await at_page(tablet, 2)
        await tablet.key("Tài liệu mục 46").click()
        hall.wire.cut()
        await row(tablet, "Mức thu học phí").click()
        await tablet.page.locator(".leaf img").wait_for()


async def test_opened_by_address_the_page_has_the_focus_but_no_frame_until_a_key_is_used(
    hall: Hall,
) -> None:
    async with paperless(hall):
        tablet = await hall.tablet()
        await tablet.page.goto(f"{hall.hub.url}/tablet?version=1&page=2")
        await at_page(tablet, 2)
        pages = tablet.page.locator(".rd-pages:focus")
        outline = "(pages) => getComputedStyle(pages).outlineStyle"
        assert await pages.evaluate(outline) == "none"
        await tablet.page.keyboard.press("ArrowDown")
        assert await pages.evaluate(outline) == "solid"


async def test_the_items_documents_stand_above_the_queue_even_on_a_phone(hall: Hall) -> None:
    async with paperless(hall):
        tablet = await hall.tablet()
        await tablet.page.set_viewport_size({"width": 390, "height": 844})
        draft = await box_of(row(tablet, "Dự thảo nghị quyết"))
        assert draft["y"] < (await box_of(tablet.page.locator("#queue")))["y"]
        last = await box_of(tablet.key("Xem tất cả (3)"))
        assert last["x"] + last["width"] <= 390


async def test_touches_that_began_before_a_vote_has_settled_cast_nothing(hall: Hall) -> None:
    async with paperless(hall):
        tablet = await hall.tablet()
        await reads(tablet)
        await tablet.page.evaluate(HASTY)
        await hall.vote()
        await tablet.choice("against").wait_for()
        await tablet.page.evaluate(RESTED)
        await tablet.choice("against").evaluate(LIFTED)
        assert await tablet.choice("against").get_attribute("class") == "ch against"
        await tablet.choice("for").click()
        await tablet.mine("Tán thành")


async def test_a_declared_result_reaches_me_while_i_read_and_takes_no_key(hall: Hall) -> None:
    async with paperless(hall):
        tablet = await hall.tablet()
        await reads(tablet)
        await hall.ask(StartItem(item=RESOLUTION))
        vote = await hall.vote()
        await tablet.choice("for").wait_for()
        await tablet.page.evaluate(RESTED)
        await tablet.choice("for").click()
        await tablet.mine("Đã ghi nhận")
        await hall.ask(CloseVote(vote=vote))
        await tablet.closed()
        await tablet.key("Tài liệu mục 46").wait_for()
        await hall.ask(DeclareResult(vote=vote))
        await tablet.says("Mục 46 · KHÔNG THÔNG QUA NGHỊ QUYẾT")
        await tablet.says("Tán thành")
        await tablet.key("Tài liệu mục 46").wait_for()
        await at_page(tablet, 1)
        await looked_over(tablet, "reader-result")


async def test_called_i_keep_my_page_then_read_my_speech_and_end_it_by_a_hold(hall: Hall) -> None:
    async with paperless(hall):
        context = await hall.context(HA)
        await context.add_init_script(FEELS)
        tablet = await hall.page(context)
        page = tablet.page
        await reads(tablet, 2)
        await tablet.other("Bài phát biểu của tôi")
        await page.get_by_label("Gõ hoặc dán").fill(SPEECH)
        await tablet.key("Trở lại").click()
        await hall.ask(GiveFloorTo(person=HA, kind=RequestKind.DISCUSSION))
        await tablet.says("Mời đại biểu phát biểu")
        await at_page(tablet, 2)
        assert await page.evaluate("shaken.length") == 1
        await looked_over(tablet, "reader-called")
        await tablet.due("Bắt đầu phát biểu")
        line = page.get_by_text("Tôi xin nói về kè sông Trầm.")
        await line.click()
        assert await line.evaluate("(one) => getComputedStyle(one).fontSize") == "28px"
        await page.locator(".edge .drum", has_text="06:").wait_for()
        await looked_over(tablet, "reader-floor")
        await tablet.key("Trang 2").click()
        await at_page(tablet, 2)
        await _ends_by_a_hold(tablet)


async def _ends_by_a_hold(tablet: Tablet) -> None:
    page = tablet.page
    await tablet.due("Kết thúc phát biểu")
    await page.evaluate(RESTED)
    await tablet.says("Đại biểu đang phát biểu")
    await page.mouse.down()
    await tablet.says("Chưa đăng ký phát biểu")
    await at_page(tablet, 2)


async def test_a_new_version_opens_at_its_first_change_and_a_withdrawn_one_says_why(
    hall: Hall,
) -> None:
    async with paperless(hall) as papers:
        tablet = await hall.tablet()
        page = tablet.page
        await reads(tablet)
        changed = [text.replace("ngày ký", "ngày 01/01/2027") for text in DRAFT]
        second = await asyncio.to_thread(revise_and_compare, papers, 1, changed)
        await page.get_by_text("Có lần 2, 1 chỗ đã sửa").wait_for()
        await at_page(tablet, 1)
        await tablet.key("Mở lần 2").click()
        await (await at_page(tablet, 5)).get_by_text("01/01/2027").wait_for()
        await tablet.other("Mở lần 1")
        await tablet.key("Mở lần 2").click()
        await asyncio.to_thread(papers.withdraw, second)
        await page.get_by_role("alert").filter(has_text="Trang 2 mờ").wait_for()
        assert await page.locator(".leaf").count() == 0
        assert "lần 2" not in await row(tablet, "Dự thảo nghị quyết").inner_text()


async def test_a_link_to_a_withdrawn_version_says_why_and_leads_to_the_one_that_stands(
    hall: Hall,
) -> None:
    async with paperless(hall) as papers:
        await asyncio.to_thread(papers.revise, 1, DRAFT)
        await asyncio.to_thread(papers.withdraw, 1)
        tablet = await hall.tablet()
        await tablet.page.goto(f"{hall.hub.url}/tablet?version=1")
        await tablet.page.get_by_role("alert").filter(has_text="Trang 2 mờ").wait_for()
        await looked_over(tablet, "reader-withdrawn")
        await tablet.key("Mở lần 2").click()
        await at_page(tablet, 1)


async def test_a_search_that_finds_nothing_here_offers_the_whole_session(hall: Hall) -> None:
    async with paperless(hall):
        tablet = await hall.tablet()
        await reads(tablet)
        await from_contents(tablet, "Tìm trong tài liệu này")
        await tablet.page.get_by_role("searchbox").fill("hoc sinh")
        await tablet.key("Tìm trong cả kỳ họp và thư viện").click()
        await tablet.page.get_by_text("Kết quả 1 trong 1").wait_for()


async def test_without_the_network_reading_and_search_go_on(hall: Hall) -> None:
    async with paperless(hall) as papers:
        for version in (1, 3):  # so that only what is in memory is there
            papers.keep(version, "never")
        tablet = await hall.tablet()
        page = tablet.page
        async with page.expect_request_finished(lambda one: "/1/pages/5/words" in one.url):
            await reads(tablet)
        hall.wire.cut()
        await tablet.says("Mất kết nối từ")
        await from_contents(tablet, "Ảnh các trang", "Trang 4")
        await at_page(tablet, 4)
        await from_contents(tablet, "Tìm trong tài liệu này")
        await page.get_by_role("searchbox").fill("ho thue dat")
        await page.get_by_text("Kết quả 1 trong 2").wait_for()
        await tablet.key("Kỳ họp và thư viện").click()
        await page.get_by_text("trang không có trên máy này").wait_for()
        await looked_over(tablet, "search-away")
        await tablet.key("Trang 4").click()
        await asyncio.to_thread(papers.revise, 1, DRAFT)
        hall.wire.mend()
        await tablet.key("Mở lần 2").wait_for()


async def test_a_closed_sitting_takes_pages_and_hits_away_without_waiting_for_the_shelf(
    hall: Hall,
) -> None:
    async with paperless(hall):
        reader, seeker = await hall.tablet(), await hall.tablet(device="second")
        guest = await hall.tablet(INVITEE)
        await reads(reader)
        await reads(guest)
        await searches(seeker)
        await seeker.page.get_by_role("searchbox").fill("ho thue dat")
        await seeker.page.get_by_text("Kết quả 1 trong 3").wait_for()
        for tablet in (reader, seeker, guest):
            await tablet.page.route("**/shelf?*", lambda route: route.abort())
        await hall.ask(DecidePrivacy(sitting=SITTING, closed=True, reason="Nội dung mật"))
        await reader.page.get_by_role("alert").filter(has_text="tài liệu giấy").wait_for()
        await seeker.page.get_by_text("Kết quả 1 trong 1").wait_for()
        await guest.page.get_by_role("heading", name="Phiên họp kín").wait_for()
        for tablet in (reader, guest):
            assert await tablet.page.locator(".leaf, .rd-rows").count() == 0
        await hall.ask(DecidePrivacy(sitting=SITTING, closed=False, reason="Đã xong"))
        await row(reader, "Dự thảo nghị quyết").wait_for()
