"""A paper's text is reflowed on a phone and on request; what is no text keeps its picture."""

import asyncio

import pytest
from playwright.async_api import Locator, expect

from db.engine import write
from hub.meeting.sitting.closed import DecidePrivacy
from office.sessions.documents.tables import pages
from tests.delegate_ui.conftest import PHONE, Hall, Tablet
from tests.delegate_ui.keeping import keeps_all
from tests.delegate_ui.look_helpers import looked_over
from tests.delegate_ui.noting import marks, types
from tests.delegate_ui.reading import (
    DRAFT,
    LONG_PAGES,
    at_page,
    paperless,
    reads,
    revise_and_compare,
    row,
    turn,
)
from tests.delegate_ui.sitting import DISCUSSION, SITTING

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]

# The number of the first word that is wholly in sight.
FIRST_IN_SIGHT = """(frame) => Number([...frame.querySelectorAll('[data-word]')].find(
  (word) => word.getBoundingClientRect().top >= frame.getBoundingClientRect().top).dataset.word)"""


def reflowed(tablet: Tablet, number: int) -> Locator:
    return tablet.page.locator(f".rd-flow[data-page='{number}'][aria-busy=false]")


async def first_in_sight(tablet: Tablet) -> int:
    await tablet.page.evaluate(
        "new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)))"
    )
    return int(await tablet.page.locator(".rd-pages").evaluate(FIRST_IN_SIGHT))


async def test_a_phone_reflows_the_text_with_its_changes_until_the_sitting_is_closed(
    hall: Hall,
) -> None:
    async with paperless(hall) as papers:
        changed = [text.replace("10.000", "12.000").replace("khôi phục ", "") for text in DRAFT]
        await asyncio.to_thread(revise_and_compare, papers, 1, changed)
        tablet = await hall.tablet(size=PHONE)
        await row(tablet, "Dự thảo nghị quyết").click()
        await reflowed(tablet, 1).wait_for()
        await expect(reflowed(tablet, 1).locator("p")).to_have_text(
            "Nghị quyết này quy định mức hỗ trợ đã bỏ một đoạn sản xuất."
        )
        await tablet.key("Sau").click()
        text = reflowed(tablet, 2)
        await text.wait_for()
        await expect(text.get_by_role("heading")).to_have_text("Điều 2. Mức hỗ trợ")
        await expect(text.locator("span.rd-change")).to_have_text(["12.000.000"])
        await expect(text).to_have_css("font-size", "21.3333px")
        await tablet.key("Chữ to").click()
        await expect(text).to_have_css("font-size", "24.8889px")
        await looked_over(tablet, "reflowed")
        await hall.ask(DecidePrivacy(sitting=SITTING, closed=True, reason="Nội dung mật"))
        await tablet.page.get_by_role("alert").filter(has_text="tài liệu giấy").wait_for()
        assert await tablet.page.locator(".rd-flow").count() == 0


async def test_large_text_has_my_notes_and_needs_no_network(hall: Hall) -> None:
    async with paperless(hall):
        tablet = await hall.tablet(has_touch=True)
        await keeps_all(tablet)
        await reads(tablet, 2)
        await tablet.other("Ghi chú")
        await marks(tablet, "thiệt", "hại")
        await types(tablet, "Hỏi Sở Tài chính")
        hall.wire.cut()
        await tablet.other("Chữ lớn")
        await reflowed(tablet, 2).wait_for()
        await expect(reflowed(tablet, 2).locator(".nt-mark")).to_have_text(["thiệt", "hại"])
        await expect(reflowed(tablet, 2).get_by_role("button")).to_have_text("Hỏi Sở Tài chính")
        await looked_over(tablet, "reflowed-notes")
        await tablet.key("Tô chữ").click()
        await at_page(tablet, 2)
        await tablet.key("Tô chữ").click()
        await tablet.key("Sau").click()
        await reflowed(tablet, 3).get_by_text("giám").wait_for()


async def test_paging_skips_no_line_and_switching_keeps_the_place(hall: Hall) -> None:
    async with paperless(hall) as papers:
        version = await asyncio.to_thread(papers.add, LONG_PAGES, item=DISCUSSION)
        tablet = await hall.tablet()
        await tablet.page.goto(f"{hall.wire.url}/tablet?version={version}")
        leaf = await at_page(tablet, 1)
        await tablet.key("Sau").click()
        word = await first_in_sight(tablet)
        await tablet.other("Chữ lớn")
        await reflowed(tablet, 1).wait_for()
        assert word > 40
        assert await first_in_sight(tablet) == pytest.approx(word, abs=15)  # a line or so
        await tablet.key("Xem bản gốc").click()
        await at_page(tablet, 1)
        assert await first_in_sight(tablet) == word
        await tablet.key("Trước").click()
        await expect(leaf.locator(f"[data-word='{word}']")).to_be_in_viewport()
        await turn(tablet, 2)
        await tablet.key("Trước").click()
        await expect(leaf.locator("[data-word]").last).to_be_in_viewport()


async def test_a_scan_and_words_that_the_picture_lacks_are_not_set_as_text(hall: Hall) -> None:
    async with paperless(hall) as papers:
        with write(papers.office) as connection:
            draft = pages.update().where(pages.c.rendition == 1)
            connection.execute(draft.where(pages.c.number == 2).values(scanned=True))
            unseen = [[["Mật", 400, 2000, 300, 110]]]
            connection.execute(draft.where(pages.c.number == 1).values(paragraphs=unseen))
        tablet = await hall.tablet(size=PHONE)
        await row(tablet, "Dự thảo nghị quyết").click()
        await reflowed(tablet, 1).locator("figure img").wait_for()
        assert await tablet.page.locator("[data-word]").count() == 0
        await tablet.key("Sau").click()
        await at_page(tablet, 2)
        await tablet.key("Trước").click()
        await tablet.key("Xem phần này trong bản gốc").click()
        await at_page(tablet, 1)
