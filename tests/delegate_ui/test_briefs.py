"""An item's brief on the tablet: its page, its opening beside the debate, and its copy."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest
from playwright.async_api import Locator, Route, expect

from db.engine import write
from office.home.item_briefs.extracts import PREPARE, request_extracts
from office.kit.jobs.worker import Worker
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import paper_items
from tests.delegate_ui.conftest import Hall, Tablet
from tests.delegate_ui.keeping import RECORDS, keeps_all, reloaded_without_hub, switched_on, until
from tests.delegate_ui.look_helpers import looked_over
from tests.delegate_ui.offline_helpers import readable_in
from tests.delegate_ui.reading import SCROLLED, TALKING, at_page, box_of, row
from tests.delegate_ui.sitting import DISCUSSION, HA
from tests.office.sessions.documents.papers import Papers, papers_in
from tests.support.budgets import PHONE, TABLETS
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.timeout(180)]

CLAUSE = "Hộ <b>không</b> có đất được hỗ trợ 10.000.000 đồng, trừ hộ đã nhận hỗ trợ khác."
FILLER = "Nội dung này được trình bày trong hồ sơ kèm theo."
DRAFT = (
    "QUYẾT NGHỊ:\nĐiều 1. Phạm vi\nNghị quyết này quy định mức hỗ trợ khôi phục sản xuất.",
    "\n".join(["Điều 2. Hồ sơ", *[FILLER] * 9, "Điều 3. Mức hỗ trợ", CLAUSE]),
    "Điều 4. Kinh phí\nNgân sách tỉnh bố trí 445 tỷ đồng, và không bố trí thêm khi hụt thu.",
)
APPRAISAL = ("Báo cáo thẩm tra\nIII. KIẾN NGHỊ\nBan đề nghị làm rõ nguồn vốn bù đắp hụt thu.",)
POINT = "làm rõ nguồn vốn"
# The shelf is asked for every 11.25 to 18.75 s, at a moment that is drawn by chance.
WITHOUT_POLLING = """
  const later = setTimeout;
  window.setTimeout = (step, ms) => (ms > 11250 && ms < 18750 && ms % 1 ? 0 : later(step, ms));
"""


def file_papers(papers: Papers) -> None:
    """File the draft as version 1 and its appraisal as version 2, and prepare their brief."""
    draft = papers.add(DRAFT, item=DISCUSSION, kind=Kind.DRAFT_RESOLUTION)
    appraisal = papers.add(APPRAISAL, item=DISCUSSION, kind=Kind.VERIFICATION)
    request_extracts(papers.office, {draft, appraisal})
    Worker(papers.office, papers.settings, [PREPARE]).run_due()


@asynccontextmanager
async def briefed(hall: Hall) -> AsyncIterator[Papers]:
    await hall.open(*TALKING)
    with papers_in(hall.hub.data) as papers:
        await asyncio.to_thread(file_papers, papers)
        yield papers


def line(tablet: Tablet, words: str) -> Locator:
    return tablet.page.locator(".br .br-line", has_text=words)


async def opens_brief(tablet: Tablet) -> None:
    await tablet.page.locator(".br-first").wait_for()
    await tablet.page.locator(".ag.now .go").click()
    await line(tablet, CLAUSE).wait_for()


async def test_a_line_opens_its_place_and_back_returns_to_it(hall: Hall) -> None:
    async with briefed(hall):
        tablet = await hall.tablet()
        page = tablet.page
        await opens_brief(tablet)
        await looked_over(tablet, "brief")
        await line(tablet, CLAUSE).click()
        leaf = await at_page(tablet, 2)
        await expect(leaf.locator("[data-word]", has_text="10.000.000")).to_be_in_viewport()
        scrolled = await page.evaluate(SCROLLED)
        assert scrolled > 300
        await page.go_back()
        await expect(line(tablet, CLAUSE)).to_be_focused(timeout=PATIENCE_MS)
        await tablet.key("Tài liệu").click()
        await row(tablet, "thẩm tra").wait_for()
        await tablet.key("Trở lại").click()
        await line(tablet, POINT).wait_for()

        await page.goto(f"{hall.wire.url}/tablet?item={DISCUSSION}&version=1&page=2&y=1024")
        height = (await box_of(await at_page(tablet, 2)))["height"]
        assert await page.evaluate(SCROLLED) == pytest.approx(height / 4, abs=3)
        await page.locator(".rd-back").click()
        await line(tablet, CLAUSE).wait_for()
        await page.goto(f"{hall.wire.url}/tablet?item=no-such-item")
        await page.locator(".going").wait_for()


async def test_beside_the_debate_a_line_is_whole_or_absent(hall: Hall) -> None:
    async with briefed(hall):
        tablet = await hall.tablet()
        page, counts = tablet.page, set()
        await page.locator(".br-first").wait_for()
        for width, height in [*((it.width, it.height) for it in (*TABLETS, PHONE)), (1180, 560)]:
            await page.set_viewport_size({"width": width, "height": height})
            await expect(page.locator(".br-more")).to_be_in_viewport(ratio=0.99)
            counts.add(await page.locator(".br-first > li:visible").count())
        assert len(counts) > 1
        await row(tablet, "Dự thảo nghị quyết").click()
        await at_page(tablet, 1)


async def test_a_withdrawal_and_a_secrecy_mark_need_no_answer_about_the_brief(hall: Hall) -> None:
    async with briefed(hall) as papers:
        tablet = await hall.tablet()
        page = tablet.page
        await opens_brief(tablet)
        await page.route("**/shelf/brief?*", lambda route: route.abort())
        await asyncio.to_thread(papers.withdraw, 1)
        await line(tablet, CLAUSE).wait_for(state="detached")
        assert await line(tablet, POINT).count() == 1
        with write(papers.office) as connection:
            connection.execute(paper_items.insert().values(session=1, item=DISCUSSION))
        await page.get_by_text("Nội dung mật – tài liệu giấy").wait_for()
        assert POINT not in await page.content()


async def test_a_new_version_and_a_withdrawal_come_without_the_regular_request(hall: Hall) -> None:
    async with briefed(hall) as papers:
        context = await hall.context(HA)
        await context.add_init_script(WITHOUT_POLLING)
        tablet = await hall.page(context)
        await opens_brief(tablet)
        revised = await asyncio.to_thread(papers.revise, 1, ["Điều 1. Hỗ trợ 77 triệu đồng."])
        await line(tablet, CLAUSE).wait_for(state="detached")
        await asyncio.to_thread(papers.withdraw, revised)
        await line(tablet, CLAUSE).wait_for()
        with papers.change() as tx:
            tx.insert(paper_items, session=1, item=DISCUSSION)
        await tablet.page.get_by_text("Nội dung mật – tài liệu giấy").wait_for()


async def test_a_failure_is_told_above_the_list_of_papers(hall: Hall) -> None:
    async def refuse(route: Route) -> None:
        await route.fulfill(status=503)

    async with briefed(hall) as papers:
        for _ in range(3):
            await asyncio.to_thread(papers.add, [FILLER], item=DISCUSSION)
        context = await hall.context(HA)
        await context.route("**/shelf/brief?*", refuse)
        tablet = await hall.page(context)
        await tablet.key("Xem cả 5 tài liệu của mục này").click()
        await tablet.page.locator(".view").get_by_text("Chưa tải được điểm chính").wait_for()
        assert await tablet.page.locator(".rd-rows button").count() == 5


async def test_the_offline_page_has_the_brief_without_what_may_not_be_kept(
    hall: Hall, tmp_path: Path
) -> None:
    profile = tmp_path / "profile"
    async with briefed(hall) as papers, switched_on(hall, profile, HA) as tablet:
        page = tablet.page
        kept = f"({RECORDS})().then((all) => all?.filter((it) => it.startsWith('brief/')).join())"
        await keeps_all(tablet, 2)
        await until(tablet, f"async () => await {kept} === 'brief/{DISCUSSION}/1,2'")
        await page.goto(f"{hall.hub.url}/tablet?item=1")  # no longer on the screen
        await asyncio.to_thread(papers.keep, 2, "never")
        await page.reload()
        await until(tablet, f"async () => await {kept} === 'brief/{DISCUSSION}/1'")
        await reloaded_without_hub(hall, tablet)
        await tablet.key("Điểm chính").click()
        await page.get_by_text("Một số phần chỉ xem được khi có mạng").wait_for()
        assert POINT not in await page.content()
        await looked_over(tablet, "offline-brief")
        await line(tablet, CLAUSE).click()
        await at_page(tablet, 2)
        await page.locator(".rd-back").click()
        await line(tablet, CLAUSE).wait_for()
    assert readable_in(profile, "10.000.000") == []
