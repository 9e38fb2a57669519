"""Group discussions: the desk of a group's room, the overview in the hall, and what comes back."""

import pytest

from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.sitting.summaries import SendSummary
from hub.meeting.speaking.floor import EndSpeech, GiveFloor
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.speaking.speakers import AskToSpeak
from tests.chair_console.chamber import OPENED, PRESENT, Chamber, present
from tests.chair_console.groups_helpers import KEEPS, LEADS, OTHER, SPEAKS, desk_of, planned
from tests.chair_console.page import from_menu, gold, other, press_gold, sound, unfold_hall
from tests.delegate_ui.sitting import CHAIR, name_of

pytestmark = [pytest.mark.slow, pytest.mark.timeout(90)]
POINTS = ("Cân nhắc mức hỗ trợ cho các xã miền núi, biên giới", "Làm rõ nguồn vốn năm 2027")


@pytest.mark.long
async def test_a_group_is_led_at_its_own_desk_from_the_first_word_to_the_summary(
    chamber: Chamber,
) -> None:
    await chamber.open(present(*PRESENT), OPENED, plan=planned())
    page = await desk_of(chamber, LEADS, "to1")
    await page.locator(".who").get_by_text("Tổ thảo luận số 1").wait_for()
    await press_gold(page, "Thảo luận tại tổ")
    await press_gold(page, "Mở đăng ký phát biểu")
    await chamber.ask(SPEAKS, AskToSpeak(room="to1"), "tablet")
    await press_gold(page, name_of(24))
    members = page.locator(".hallplan")
    await members.get_by_role("button", name=f"{name_of(24)}, Đang nói").wait_for()
    assert await members.get_by_role("button").count() == 21  # one more leads the other group
    await sound(page, "group-speaks")
    await from_menu(page, ".side .ph", "21 đại biểu chưa phát biểu")
    await page.get_by_role("button", name="Chưa phát biểu", pressed=True).wait_for()
    await page.keyboard.press("Escape")
    await press_gold(page, "Cảm ơn đại biểu")
    await press_gold(page, "Kết thúc thảo luận tổ")
    await press_gold(page, "Viết tổng hợp ý kiến")
    await page.get_by_label("Ý kiến, mỗi dòng một ý").fill("\n".join(POINTS))
    assert await page.get_by_label("Số lượt ý kiến").input_value() == "1"
    await sound(page, "group-summary-form")
    await page.get_by_role("button", name="Gửi hội trường").click()
    hall = await chamber.screen(CHAIR, "desk")
    await hall.until(lambda parts: "g:to1" in parts["groups"]["summaries"])
    await gold(page).wait_for(state="detached")


async def test_the_hall_sees_every_group_and_what_it_brings_back(chamber: Chamber) -> None:
    script = (
        (LEADS, StartItem(room="to1", item="g")),
        (OTHER, StartItem(room="to2", item="g")),
        (KEEPS, OpenRegistration(room="to1")),
        (OTHER, OpenRegistration(room="to2")),
        (SPEAKS, AskToSpeak(room="to1")),
    )
    await chamber.open(present(*PRESENT), OPENED, *script, plan=planned())
    page = await chamber.desk(theme="dark")
    await other(page, "Thảo luận tổ")
    await page.get_by_text("Đang thảo luận · 0 lượt ý kiến · 1 đại biểu chờ").wait_for()
    await finish(chamber)
    await page.get_by_text("Đã gửi tổng hợp · 1 lượt ý kiến").wait_for()
    await page.get_by_text(POINTS[0]).wait_for()
    await sound(page, "groups-overview-dark")
    await page.get_by_role("button", name="Chiếu tổng hợp của Tổ thảo luận số 1").click()
    await unfold_hall(page)
    await page.locator(".w-preview").get_by_text("Tổng hợp ý kiến thảo luận tổ").wait_for()


async def finish(chamber: Chamber) -> None:
    """Let the one who waits in the first group be heard, and its summary be sent."""
    hub, leads = chamber.hub, LEADS
    async with hub.screen(leads, "desk", room="to1") as desk:
        await desk.ask(GiveFloor(room="to1", request=desk.parts["floor"]["order"][0]))
        await desk.until(lambda parts: "speech" in parts["floor"])
        await desk.ask(EndSpeech(room="to1", speech=desk.parts["floor"]["speech"]["id"]))
        await desk.ask(FinishItem(room="to1", item="g"))
        await desk.ask(SendSummary(room="to1", item="g", points=POINTS, opinions=1))
