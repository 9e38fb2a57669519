"""A delegate comes: one gold key, and from then on the edge always says how they are recorded."""

import pytest
from msgspec.structs import replace

from hub.auth.service import Door
from tests.delegate_ui.conftest import DISCUSSED, OPENED, OTHERS, RESTED, Hall, present
from tests.delegate_ui.sitting import BEHALF, HA, INVITEE, OBSERVER, OPERATOR, REMOTE, council

pytestmark = [pytest.mark.slow, pytest.mark.timeout(60)]


async def attendance(hall: Hall, person: str, kind: str) -> None:
    desk = await hall.desk()
    await desk.until(
        lambda parts: parts["attendance"]["people"].get(person, {}).get("kind") == kind
    )


async def test_who_comes_checks_in_before_the_sitting_opens(hall: Hall) -> None:
    await hall.open(days_ahead=0)
    tablet = await hall.tablet()
    await tablet.says("Đại biểu chưa được ghi nhận có mặt")
    await tablet.due("Điểm danh có mặt")
    await tablet.says("Đại biểu đã được ghi nhận có mặt")
    await attendance(hall, HA, "present")
    await tablet.gold.wait_for(state="detached")


async def test_check_in_waits_for_the_day_or_the_opening(hall: Hall) -> None:
    usual = council()
    later = (replace(one, starts="2099-01-28T08:00", ends="") for one in usual.sittings)
    await hall.open(plan=replace(usual, sittings=tuple(later)))
    tablet = await hall.tablet()
    await tablet.says("Điểm danh vào ngày họp, 28/01/2099")
    assert await tablet.gold.count() == 0
    await (await hall.desk()).ask(OPENED[1])
    await tablet.due("Điểm danh có mặt")
    await attendance(hall, HA, "present")


async def test_the_keyboard_checks_in_too(hall: Hall) -> None:
    await hall.open(days_ahead=0)
    tablet = await hall.tablet()
    await tablet.gold.focus()
    await tablet.page.evaluate(RESTED)
    await tablet.page.keyboard.press("Space")
    await attendance(hall, HA, "present")


async def test_a_remote_delegate_is_present_online(hall: Hall) -> None:
    await hall.open(OPENED, present(*OTHERS))
    tablet = await hall.tablet(REMOTE)
    await tablet.page.locator(".top .menu > button").click()
    await tablet.page.get_by_text("Điểm cầu Kỳ Sơn").wait_for()
    await tablet.page.keyboard.press("Escape")
    await tablet.due("Điểm danh")
    await tablet.says("Có mặt tại điểm cầu")
    await attendance(hall, REMOTE, "online")


async def test_whoever_attends_on_behalf_or_as_a_guest_is_recorded_as_that(hall: Hall) -> None:
    await hall.open(OPENED)
    behalf, guest = await hall.tablet(BEHALF), await hall.tablet(INVITEE)
    await behalf.due("Điểm danh")
    await behalf.says("Dự thay từ")
    await guest.due("Điểm danh")
    await guest.says("Có mặt từ")
    await attendance(hall, BEHALF, "behalf")


async def test_leaving_early_is_asked_once_and_its_reason_kept(hall: Hall) -> None:
    await hall.open(OPENED, present(*OTHERS, HA), DISCUSSED)
    tablet = await hall.tablet()
    await tablet.other("Báo về sớm")
    await tablet.page.locator("#reason").fill("Họp ở Quốc hội")
    await tablet.key("Trở lại").click()
    await tablet.other("Báo về sớm")
    assert await tablet.page.locator("#reason").input_value() == "Họp ở Quốc hội"
    await tablet.key("Về sớm").click()
    await tablet.says("Đã về sớm lúc")
    await tablet.key("Điểm danh có mặt").click()
    await tablet.says("Có mặt từ")


async def test_an_observer_follows_and_is_asked_nothing(hall: Hall) -> None:
    await hall.open(OPENED, present(*OTHERS), DISCUSSED)
    tablet = await hall.tablet(OBSERVER)
    await tablet.says("Theo dõi phiên họp")
    assert await tablet.page.locator(".edge button").count() == 0
    await tablet.page.get_by_role("heading", name="Thảo luận tại hội trường").wait_for()


async def test_an_operator_checks_in_the_people_of_the_site(hall: Hall) -> None:
    await hall.open(OPENED, present(*OTHERS))
    tablet = await hall.tablet(OPERATOR, door=Door.DESK)
    await tablet.page.get_by_role("button", name="Điểm danh:").first.click()
    await tablet.page.get_by_text("1/2 có mặt").wait_for()
