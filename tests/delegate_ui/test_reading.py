"""Reading documents on the tablet: the lists, the pages, fingers, search and the voice."""

import asyncio
import re

import pytest
from playwright.async_api import Locator, expect

from db.engine import write
from hub.meeting.votes.vote_end import CloseVote
from office.sessions.documents.content import GRID
from office.sessions.documents.tables import paper_items
from tests.delegate_ui.conftest import PHONE, RESTED, Hall, Tablet
from tests.delegate_ui.look_helpers import dressed, looked_over
from tests.delegate_ui.reading import (
    DRAFT,
    SCROLLED,
    TALKING,
    at_page,
    box_of,
    from_contents,
    paperless,
    reads,
    row,
    touch,
    turn,
)
from tests.delegate_ui.sitting import DISCUSSION, HA
from tests.office.sessions.documents.papers import drawn
from tests.support.browsing import looks

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]

SELECTED = """(layer) => { getSelection().selectAllChildren(layer);
  const text = getSelection().toString(); getSelection().removeAllRanges(); return text; }"""
# A headless browser has no voice; this one ends a paragraph when the test says so.
VOICES = """window.spoken = [];
window.SpeechSynthesisUtterance = class { constructor(text) { this.text = text; } };
Object.defineProperty(window, 'speechSynthesis', { value: {
  getVoices: () => window.voices, speak: (words) => spoken.push(words),
  cancel: () => { window.cancelled = true; } } });
window.voices = [{ lang: 'vi-VN', localService: false }, { lang: 'en-US', localService: true }];"""


async def test_the_item_brings_its_documents_and_a_vote_leaves_the_page_as_it_was(
    hall: Hall,
) -> None:
    async with paperless(hall):
        tablet = await hall.tablet()
        page = tablet.page
        assert "Chưa mở" in await row(tablet, "Dự thảo nghị quyết").inner_text()
        await page.locator(".br-first").get_by_text("10.000.000").wait_for()
        async with page.expect_response("**/opened*"):
            await reads(tablet)
        await from_contents(tablet, "Điều 2. Mức hỗ trợ")
        leaf = await at_page(tablet, 2)
        assert (await leaf.locator(".leaf-text").evaluate(SELECTED)).split() == DRAFT[1].split()
        await looked_over(tablet, "reader")
        await _votes_over_the_page(hall, tablet, leaf)


async def _votes_over_the_page(hall: Hall, tablet: Tablet, leaf: Locator) -> None:
    page = tablet.page
    await tablet.key("Phóng to").click()
    await page.evaluate(f"{SCROLLED} = 300")
    vote = await hall.vote()
    await page.get_by_text("Trang đang đọc đã được giữ").wait_for()
    assert not await leaf.is_visible()
    await page.evaluate(RESTED)
    await tablet.choice("for").click()
    await tablet.mine("Tán thành")
    await page.keyboard.press("+")
    await hall.ask(CloseVote(vote=vote))
    await leaf.wait_for()
    assert await page.evaluate(SCROLLED) == 300
    await expect(page.locator(".rd-sheets")).to_have_css("--zoom", "1.25")


@pytest.mark.long
async def test_a_session_without_documents_offers_only_the_search(hall: Hall) -> None:
    await hall.open(*TALKING)
    tablet = await hall.tablet()
    async with tablet.page.expect_response("**/shelf?*"):
        await tablet.page.reload()
    await tablet.page.locator(".top .menu > button").click()
    await tablet.page.get_by_role("menuitem", name="Cài đặt").wait_for()
    assert await tablet.page.locator("[class*='rd-']:not(.rd-of-item:empty)").count() == 0
    assert await tablet.key("Tài liệu").count() == 0
    assert await tablet.page.locator(".top").get_by_text("Tìm tài liệu").count() == 1


@pytest.mark.long
async def test_other_items_the_whole_session_and_an_address(hall: Hall) -> None:
    async with paperless(hall) as papers:
        with write(papers.office) as connection:
            connection.execute(paper_items.insert().values(session=1, item="29"))
        for _ in range(3):
            await asyncio.to_thread(papers.add, DRAFT[:1], item=DISCUSSION)
        tablet = await hall.tablet()
        page = tablet.page
        await tablet.key("Tài liệu").click()
        await page.locator(f"[data-item='{DISCUSSION}'] button").nth(4).wait_for()
        await page.get_by_role("button", name="UBND tỉnh tiếp thu").click()
        await page.get_by_text("Nội dung mật – tài liệu giấy").wait_for()
        await tablet.key("Xem tất cả (6)").click()
        async with page.expect_response("**/opened*"):
            await row(tablet, "Mức thu học phí").click()
        await page.go_back()
        await row(tablet, "Mức thu học phí").filter(has_not_text="Chưa mở").wait_for()
        await page.goto(f"{hall.wire.url}/tablet?version=1&page=99")
        await at_page(tablet, 5)
        await page.keyboard.press("ArrowLeft")
        await page.wait_for_url("**page=4")
        await page.reload()
        await at_page(tablet, 4)
        await page.goto(f"{hall.wire.url}/tablet?version=77")
        await page.get_by_text("Tài liệu này không có").wait_for()


@pytest.mark.long
async def test_fingers_turn_and_zoom_and_the_words_stay_on_their_picture(hall: Hall) -> None:
    async with paperless(hall):
        tablet = await hall.tablet(has_touch=True)
        await reads(tablet)
        await touch(tablet, [(800, 500)], [(700, 500)], [(500, 505)])
        leaf = await at_page(tablet, 2)
        word = leaf.locator("[data-word]", has_text="10.000.000")
        before, sheet = await box_of(word), await box_of(leaf)
        written = next(one for one in drawn(DRAFT[1])[1][1] if one.text == "10.000.000")
        across, down = sheet["width"] / GRID, sheet["height"] / GRID
        assert before["x"] - sheet["x"] == pytest.approx(written.x * across, abs=3)
        assert before["y"] - sheet["y"] == pytest.approx(written.y * down, abs=4)
        x, y = before["x"], before["y"]
        await touch(tablet, *([(x - far, y), (x + far, y)] for far in (50, 70, 90, 100)))
        await expect(tablet.page.locator(".rd-sheets")).to_have_css(
            "--zoom", re.compile(r"^(2|1\.999)")
        )
        await tablet.page.evaluate("new Promise(requestAnimationFrame)")
        after = await box_of(word)
        assert (after["x"], after["y"]) == pytest.approx((x, y), abs=4)
        assert after["width"] == pytest.approx(2 * before["width"], rel=0.02)


@pytest.mark.long
async def test_two_pages_stand_side_by_side_until_the_tablet_is_turned(hall: Hall) -> None:
    async with paperless(hall):
        tablet = await hall.tablet()
        await reads(tablet, 2)
        await tablet.other("Hai trang")
        await turn(tablet, 3)
        left, right = [await box_of(await at_page(tablet, number)) for number in (3, 4)]
        assert left["y"] == right["y"]
        assert left["x"] + left["width"] < right["x"]
        await looked_over(tablet, "reader-two-pages")
        await tablet.page.set_viewport_size({"width": 800, "height": 1280})
        await tablet.page.get_by_text("Trang 3/5").wait_for()
        await from_contents(tablet, "Ảnh các trang", "Trang 5")
        await at_page(tablet, 5)


@pytest.mark.long
async def test_search_in_the_document_the_item_and_the_session(hall: Hall) -> None:
    async with paperless(hall):
        tablet = await hall.tablet()
        page = tablet.page
        await reads(tablet, 2)
        await from_contents(tablet, "Tìm trong tài liệu này")
        await page.get_by_role("searchbox").fill("ho thue dat")
        await page.get_by_text("Kết quả 1 trong 2").wait_for()
        await page.locator("[data-page='4'] .rd-hit.current").wait_for()
        assert await page.locator(".rd-hit").count() == 2
        await tablet.key("Kỳ họp và thư viện").click()
        await page.get_by_text("Kết quả 1 trong 3").wait_for()
        await tablet.key("Mục 28").click()
        await page.get_by_text("Kết quả 1 trong 2").wait_for()
        await tablet.key("Trang 2").click()
        await at_page(tablet, 2)
        await from_contents(tablet, "Tìm trong tài liệu này")
        await tablet.key("Kỳ họp và thư viện").click()
        await page.get_by_role("searchbox").fill("miễn học phí")
        await tablet.key("Đọc trang này").click()
        await page.get_by_role("button", name="Trở lại Mục 46").wait_for()
        await page.locator(".rd-hit").wait_for()


@pytest.mark.long
async def test_only_a_vietnamese_voice_on_the_device_reads_and_only_into_earphones(
    hall: Hall,
) -> None:
    async with paperless(hall):
        context = await hall.context(HA)
        await context.add_init_script(VOICES)
        tablet = await hall.page(context)
        page = tablet.page
        await reads(tablet)
        await tablet.other("Đọc to")
        await page.get_by_text("Máy này chưa có giọng đọc tiếng Việt").wait_for()
        await page.evaluate("voices.push({ lang: 'vi_VN', localService: true })")
        await tablet.other("Đọc to")
        await page.get_by_text("Đã đeo tai nghe chưa?").wait_for()
        assert await page.evaluate("spoken") == []
        await tablet.key("Đã đeo, đọc to").click()
        for count in (1, 2):
            await page.wait_for_function(f"() => spoken.length === {count}")
            await page.evaluate("spoken.at(-1).onend()")
        await at_page(tablet, 2)
        said = await page.evaluate("spoken.map((one) => one.voice.localService && one.text)")
        assert said == "\n".join(DRAFT).splitlines()[:3]
        await hall.vote()
        await page.wait_for_function("() => window.cancelled")


@pytest.mark.long
async def test_of_a_long_document_only_what_is_in_view_is_drawn(hall: Hall) -> None:
    async with paperless(hall) as papers:
        long = await asyncio.to_thread(papers.add, [f"Trang {n}" for n in range(1, 301)])
        tablet = await hall.tablet()
        await tablet.page.goto(f"{hall.wire.url}/tablet?version={long}&page=250")
        await at_page(tablet, 250)
        await from_contents(tablet, "Ảnh các trang")
        await tablet.page.locator(".rd-thumbs [aria-current=true] img").wait_for()
        assert await tablet.page.locator("img").count() < 16


LOOKS = looks(
    seldom=[("landscape", "light", "vi"), ("portrait", "dark", "vi"), ("phone", "light", "en")]
)


@pytest.mark.long
@pytest.mark.parametrize(("size", "theme", "language"), LOOKS)
async def test_every_page_of_the_reader_fits(
    hall: Hall, size: str, theme: str, language: str
) -> None:
    async with paperless(hall) as papers:
        await asyncio.to_thread(papers.revise, 1, DRAFT)
        tablet = await dressed(hall, size, theme, language)
        page, name = tablet.page, f"{size}-{theme}-{language}"
        await page.locator(".rd-rows").wait_for()
        await looked_over(tablet, f"documents-{name}")
        await page.locator(".rd-all .key").click()
        await looked_over(tablet, f"shelf-{name}")
        await page.goto(f"{hall.wire.url}/tablet?version=1&page=4")
        await page.locator("[data-page='4'] [data-word]").first.wait_for(state="attached")
        await page.locator(".rd-strip").first.wait_for()
        await looked_over(tablet, f"reader-{name}")
        await (tablet.other("Contents") if size == "phone" else tablet.key("Mục lục").click())
        await looked_over(tablet, f"contents-{name}")
        await page.locator(".rd-ways .key").first.click()
        await page.get_by_role("searchbox").fill("ho thue dat")
        await page.locator(".rd-hits mark").nth(1).wait_for()
        if page.viewport_size != {"width": PHONE[0], "height": PHONE[1]}:
            await page.locator(".rd-hit.current").wait_for()
        await looked_over(tablet, f"search-{name}")
