"""A question on the tablet, in a session without documents."""

import pytest
from playwright.async_api import expect

from hub.meeting.votes.vote_end import CloseVote
from tests.delegate_ui.conftest import RESTED, Hall
from tests.delegate_ui.look_helpers import looked_over
from tests.delegate_ui.reading import TALKING
from tests.office.decisions.library.search.samples import QUESTION, TEA, add_checked
from tests.office.sessions.documents.papers import papers_in

pytestmark = [pytest.mark.long, pytest.mark.timeout(120)]


async def test_an_act_opens_at_the_article_and_a_vote_interrupts_it(hall: Hall) -> None:
    await hall.open(*TALKING)
    with papers_in(hall.hub.data) as papers:
        add_checked(papers, TEA)
    tablet = await hall.tablet()
    page, quote = tablet.page, tablet.page.locator(".rd-act mark", has_text="5 triệu đồng")
    await tablet.key("Tìm tài liệu").click()
    await page.get_by_role("searchbox").fill(QUESTION)
    await quote.wait_for()
    await looked_over(tablet, "library-search")
    await tablet.key("Đọc toàn văn").click()
    await page.get_by_text("Vùng số 39").wait_for()
    await expect(quote).to_be_in_viewport()

    vote = await hall.vote()
    await tablet.choice("for").wait_for()
    await page.evaluate(RESTED)
    await tablet.choice("for").click()
    await tablet.mine("Tán thành")
    await hall.ask(CloseVote(vote=vote))
    await tablet.choice("for").wait_for(state="detached")
    await expect(quote).to_be_in_viewport()

    await page.locator(".rd-strip .rd-force").click()
    await expect(page.locator(".rd-grounds")).to_contain_text("tính từ ngày ban hành, 10/07/2020")
    await looked_over(tablet, "library-grounds")

    await page.locator(".rd-back").click()
    await expect(page.get_by_role("searchbox")).to_have_value(QUESTION)
    hall.wire.cut()
    await page.locator(".rd-hits").get_by_text("Cần có mạng để tra thư viện").wait_for()
