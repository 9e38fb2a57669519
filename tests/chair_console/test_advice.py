"""Advice in a real browser: another matter, an annulment, a step back, persons, the closing."""

import pytest
from msgspec.structs import replace
from playwright.async_api import Page

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import Form, ItemKind
from hub.meeting.personnel.sheet_ballots import DropSheet
from hub.meeting.personnel.sheet_setup import PrepareRating
from hub.meeting.personnel.sheets import SheetLine
from hub.meeting.state.meeting import Item
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import AnnulVote
from tests.chair_console.chamber import OPENED, PRESENT, Chamber, present
from tests.chair_console.page import (
    end_sitting,
    gold,
    other,
    press_gold,
    settled,
    skip_hands,
    sound,
)
from tests.delegate_ui.sitting import CHAIR, RESOLUTION_TITLE, SITTING, council

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]

PROGRAMME = {
    f"Thông qua dự thảo {RESOLUTION_TITLE}": ItemKind.VOTE,
    "Bầu bổ sung Ủy viên UBND tỉnh": ItemKind.PERSONNEL,
    "Thông qua Biên bản kỳ họp": ItemKind.VOTE,
    "Phát biểu bế mạc": ItemKind.CLOSING,
}


async def at_the_draft(chamber: Chamber, theme: str = "light") -> Page:
    items = tuple(
        Item(id=f"i{number}", title=title, kind=kind, minutes=6, sitting=SITTING)
        for number, (title, kind) in enumerate(PROGRAMME.items(), 1)
    )
    plan = council(undo=60, secret_electronic=True, vote_duration=600)
    plan = replace(plan, items=items, sittings=plan.sittings[:1])
    await chamber.open(OPENED, present(*PRESENT), (CHAIR, StartItem(item="i1")), plan=plan)
    return await chamber.desk(theme=theme)


async def opened_vote(chamber: Chamber, page: Page) -> str:
    await press_gold(page, "Mở biểu quyết")
    screen = await chamber.screen(CHAIR, "desk")
    await screen.until(lambda parts: parts["vote"].get("stage") == "open")
    return str(screen.parts["vote"]["id"])


@pytest.mark.long
async def test_no_draft_is_passed_over_by_another_matter_or_an_annulment(chamber: Chamber) -> None:
    page = await at_the_draft(chamber)
    await other(page, "Chuẩn bị biểu quyết")
    await page.get_by_label("Nội dung biểu quyết").fill("Làm việc thêm đến 12 giờ")
    assert await page.locator("[name=about]:checked").count() == 0
    await page.get_by_label("Việc điều hành, không quyết định mục này").check()
    await sound(page, "advice-other-matter")
    await page.get_by_role("radio", name="Công khai, ghi tên").check()
    await page.get_by_role("button", name="Chuẩn bị", exact=True).click()
    await chamber.ask(CHAIR, CloseVote(vote=await opened_vote(chamber, page)))
    await skip_hands(page)
    await press_gold(page, "Công bố kết quả")
    await press_gold(page, "Biểu quyết toàn văn dự thảo")
    await page.get_by_role("button", name="Hoàn tác").filter(has_text="Chuẩn bị").click()
    await press_gold(page, "Biểu quyết toàn văn dự thảo")
    await chamber.ask(CHAIR, AnnulVote(vote=await opened_vote(chamber, page), reason="Sai số liệu"))
    await settled(page, "Biểu quyết lại")
    await sound(page, "advice-annulled")
    await page.get_by_role("button", name="Để sau, sang mục tiếp").click()
    await page.locator(".ag.unvoted", has_text="chưa biểu quyết xong").wait_for()
    await press_gold(page, "Ghi chức vụ cần bầu")
    await page.get_by_role("textbox", name="Chức vụ cần bầu").fill("Ủy viên UBND tỉnh; 1; Chủ tịch")
    await page.get_by_role("button", name="Ghi nhận", exact=True).click()
    await settled(page, "Ghi người được giới thiệu")
    await sound(page, "advice-unvoted")


@pytest.mark.long
async def test_the_closing_question_lists_what_is_open_and_leads_there(chamber: Chamber) -> None:
    page = await at_the_draft(chamber, "dark")
    await chamber.ask(CHAIR, StartItem(item="i2"))
    await settled(page, "Ghi chức vụ cần bầu")
    await end_sitting(page)
    question = page.get_by_role("dialog", name="Kết thúc phiên họp sáng")
    await question.get_by_text("Còn 4 việc chưa xong").wait_for()
    assert await question.locator("li small").all_inner_texts() == [
        "Đã trình bày, chưa biểu quyết xong",
        "Đang tiến hành, chưa biểu quyết xong",
        "Biên bản chưa được thông qua",
        "Chưa tiến hành",
    ]
    await question.locator(":focus", has_text="Quay lại phiên họp").wait_for()
    await sound(page, "advice-closing")
    await question.get_by_role("button", name="Đến mục này").first.click()
    await settled(page, "Biểu quyết toàn văn dự thảo")
    await end_sitting(page)
    await question.get_by_role("button", name="Vẫn bế mạc, ghi 4 việc").click()
    await page.locator(".stage").get_by_text("Kỳ họp đã bế mạc").wait_for()
    assert await page.locator(".ag.done").count() == 0


async def test_a_wrong_item_and_an_early_end_both_lead_back(chamber: Chamber) -> None:
    page = await at_the_draft(chamber)
    await page.locator(".agenda .ph").get_by_role("button").click()
    await page.get_by_role("button", name="Việc với mục 4").click()
    await page.get_by_role("menuitem", name="Bắt đầu mục này").click()
    await page.get_by_role("button", name="Thu gọn").click()
    await settled(page, "Thẩm quyền")
    await gold(page).hover()
    await page.mouse.down()
    await page.locator(".ag.now", has_text="Thẩm quyền").wait_for()
    await page.mouse.up()
    assert await page.locator(".ag.done").count() == 0
    await end_sitting(page)
    await page.get_by_role("button", name="Chỉ kết thúc phiên này").click()
    await press_gold(page, "Họp thêm một phiên")
    await page.get_by_role("dialog").get_by_role("textbox").fill("Còn nội dung")
    await page.get_by_role("dialog").get_by_role("button", name="Họp thêm một phiên").click()
    await page.locator(".stage").get_by_text("Phiên họp bổ sung").wait_for()


@pytest.mark.long
async def test_what_follows_from_a_rating_names_its_persons(chamber: Chamber) -> None:
    page = await at_the_draft(chamber)
    persons = tuple(SheetLine(name=f"Lê Văn {one}", posts="Giám đốc Sở") for one in ("An", "Cư"))
    rating = PrepareRating(title="Lấy phiếu tín nhiệm", form=Form.SECRET, persons=persons)
    await chamber.ask(CHAIR, rating)
    vote = await opened_vote(chamber, page)
    for place, person in enumerate(PRESENT[:58]):
        marks = "ll" if place < 35 else "hl"  # over half of 58 ballots, under two thirds
        await chamber.ask(person, DropSheet(vote=vote, marks=marks), "tablet")
    await chamber.ask(CHAIR, CloseVote(vote=vote))
    await press_gold(page, "Công bố kết quả")
    await page.get_by_role("button", name="Chuẩn bị bỏ phiếu tín nhiệm: Lê Văn An").wait_for()
    await sound(page, "advice-rating")
    await end_sitting(page)
    await page.get_by_role("button", name="Chuẩn bị: Lê Văn Cư").click()
    await page.get_by_text("Miễn nhiệm chức vụ Giám đốc Sở đối với Lê Văn Cư").wait_for()
    await sound(page, "advice-relief")
