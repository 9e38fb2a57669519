"""An earlier result is repeated from the desk's list, and annulled there after the closing."""

import pytest
from playwright.async_api import expect

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from tests.chair_console.buttons_helpers import Desk
from tests.chair_console.page import other, picture, press_gold, sound
from tests.hub.meeting.sentences import CHAIR
from tests.office.decisions.record.resolutions import council

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]


async def test_a_repeat_asks_why_and_its_annulment_restores_the_first_result(chamber):
    opening, title = list(council.script())[:2], council.TITLES["roads"]
    script = *opening, *council.voted(title, "roads"), (CHAIR, StartItem(item="staff"))
    await chamber.open(*script, plan=council.planned())
    desk = Desk(page := await chamber.desk(CHAIR), await chamber.screen(CHAIR, "desk"))
    await other(page, "Hủy biểu quyết")
    await desk.press("Biểu quyết lại", ".side")
    await press_gold(page, "Mở biểu quyết")
    await expect(page.locator("dialog[open]")).to_contain_text("4/5")
    await picture(page, "repeat-reason")
    await desk.confirm("Mở biểu quyết")
    await desk.until("vote", lambda vote: vote.get("repeat_reason") == "Theo đề nghị.")
    for command in (CloseVote, DeclareResult):
        await chamber.ask(CHAIR, command(vote=desk.screen.parts["vote"]["id"]))
    await page.locator(".vd.rejected").wait_for()
    await other(page, "Kết quả đã công bố")
    rows = page.locator(".side .notice .nm")
    await expect(rows).to_have_text(
        ["Không thông qua nghị quyết 0/5", "Kết quả đã được thay thế 4/5"]
    )
    await sound(page, "replaced")
    await chamber.ask(CHAIR, CloseSitting(sitting="B1"))
    await chamber.ask(CHAIR, CloseSession())
    await page.locator(".stage").get_by_text("Kỳ họp đã bế mạc").first.wait_for()
    await other(page, "Hủy biểu quyết")
    await desk.press("Hủy kết quả", ".side")
    await expect(page.locator("dialog[open]")).to_contain_text("có giá trị trở lại")
    await desk.confirm("Hủy kết quả")
    await expect(rows).to_contain_text(["Kết quả đã hủy 0/5", "Thông qua nghị quyết 4/5"])
    await expect(page.locator(".side .serif")).to_contain_text("vẫn có giá trị: được thông qua")
