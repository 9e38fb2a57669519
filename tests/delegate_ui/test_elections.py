"""A delegate nominates at the tablet and takes it back; a closed list is only read."""

from typing import Any

import pytest
from msgspec.structs import replace

from hub.meeting.sitting.membership import ChangePerson
from tests.delegate_ui.conftest import Hall
from tests.delegate_ui.elections_helpers import (
    HEAD,
    MEMBER,
    NAME,
    chosen,
    closed_list,
    naming,
    opened,
    plan,
    to_list,
)
from tests.delegate_ui.look_helpers import looked_over
from tests.delegate_ui.sitting import CLERK, HA, INVITEE, YEN

pytestmark = [pytest.mark.slow, pytest.mark.timeout(60)]


def by_me(parts: dict[str, Any], election: str) -> list[dict[str, Any]]:
    """Return whom the delegate at the tablet has put forward, as the desk sees it."""
    known = parts["elections"]["elections"][election]["candidates"]
    return [one for one in known.values() if one["by"] == HA]


async def test_a_delegate_is_nominated_after_a_look_at_everything(hall: Hall) -> None:
    election = await opened(hall)
    tablet = await hall.tablet()
    page = tablet.page
    await page.get_by_role("button", name="Xem danh sách, đề cử").click()
    await page.get_by_text("Chủ tịch Hội đồng nhân dân tỉnh giới thiệu").first.wait_for()
    await page.get_by_text("Đại biểu Trương Kim Ngọc Yến đề cử").wait_for()
    assert await page.get_by_role("button", name="Rút tên").count() == 0
    await naming(tablet, HEAD)
    assert await tablet.key("Người ngoài Hội đồng nhân dân").count() == 0
    await chosen(tablet)
    await tablet.due("Xem lại")
    await page.locator(".sure").get_by_role("heading", name=NAME).wait_for()
    await page.get_by_text("Người đề cử: Nguyễn Minh Kim Hà").wait_for()
    desk = await hall.desk()
    assert by_me(desk.parts, election) == []
    await tablet.due("Xác nhận đề cử")
    await page.get_by_text("Đại biểu Nguyễn Minh Kim Hà đề cử").wait_for()
    await desk.until(lambda parts: len(by_me(parts, election)) == 1)
    [one] = by_me(desk.parts, election)
    assert (one["person"], one["how"], one["name"]) == (YEN, "delegate", NAME)


async def test_a_nomination_outlasts_a_reload_and_is_taken_back(hall: Hall) -> None:
    await opened(hall)
    tablet = await hall.tablet()
    page = tablet.page
    await to_list(tablet)
    await naming(tablet, HEAD)
    await chosen(tablet)
    await page.reload()
    await page.locator(".page:not(.under)").wait_for()
    await to_list(tablet)
    await naming(tablet, HEAD)
    await page.locator(".chosen", has_text=NAME).wait_for()
    await tablet.due("Xem lại")
    await tablet.due("Xác nhận đề cử")
    await tablet.key(f"Rút tên {NAME}").click()
    await page.locator(".edge .danger[aria-disabled=true]", has_text="Cần ghi lý do").wait_for()
    await page.get_by_label("Lý do").fill("đại biểu xin rút")
    await tablet.key("Rút tên").click()
    await page.get_by_text("Đã rút: đại biểu xin rút").wait_for()
    # Nothing of it is left to be sent once more.
    assert YEN not in await page.evaluate("JSON.stringify({...localStorage})")


async def test_one_stands_oneself(hall: Hall) -> None:
    await opened(hall)
    tablet = await hall.tablet()
    page = tablet.page
    await to_list(tablet)
    await naming(tablet, HEAD)
    await tablet.key("Tự ứng cử").click()
    await tablet.due("Xem lại")
    await tablet.due("Xác nhận tự ứng cử")
    mine = page.locator(".post li", has_text="Nguyễn Minh Kim Hà")
    await mine.get_by_text("Tự ứng cử").wait_for()


async def test_somebody_from_outside_is_named_with_what_they_are(hall: Hall) -> None:
    await opened(hall)
    tablet = await hall.tablet()
    page = tablet.page
    await to_list(tablet)
    await naming(tablet, MEMBER)
    await tablet.key("Người ngoài Hội đồng nhân dân").click()
    await tablet.page.locator(".gold", has_text="Cần ghi họ và tên").wait_for()
    await page.get_by_label("Họ và tên").fill("Bùi Thị Nhung")
    await page.get_by_label("Chức vụ hiện nay").fill("Giám đốc Sở Tài chính")
    await page.get_by_label("Ngày sinh").fill("31/02/1972")
    await tablet.page.locator(".gold", has_text="Ngày sinh ghi chưa đúng").wait_for()
    await page.get_by_label("Ngày sinh").fill("2/9/1972")
    await tablet.due("Xem lại")
    await page.locator(".sure").get_by_text("Sinh ngày 02/09/1972").wait_for()
    await tablet.key("Sửa lại").click()
    assert await page.get_by_label("Họ và tên").input_value() == "Bùi Thị Nhung"
    await tablet.due("Xem lại")
    await tablet.due("Xác nhận đề cử")
    await page.locator(".post li", has_text="Bùi Thị Nhung").get_by_text("Giám đốc Sở").wait_for()


async def test_who_stands_already_can_not_be_chosen(hall: Hall) -> None:
    await opened(hall)
    tablet = await hall.tablet()
    await to_list(tablet)
    await naming(tablet, HEAD)
    await tablet.page.get_by_label("Tìm đại biểu").fill("cao son dinh quoc")
    line = tablet.page.locator(".found button", has_text="Cao Đình Quốc Sơn")
    await line.get_by_text("đã có trong danh sách").wait_for()
    await line.click(force=True)
    assert await tablet.page.locator(".chosen").count() == 0
    await tablet.page.locator(".gold", has_text="Cần chọn đại biểu").wait_for()


async def test_a_refusal_is_told_with_its_rule_and_loses_nothing(hall: Hall) -> None:
    await opened(hall)
    tablet = await hall.tablet()
    page = tablet.page
    await to_list(tablet)
    await naming(tablet, HEAD)
    await chosen(tablet)
    await tablet.due("Xem lại")
    ended = next(one for one in plan().people if one.id == HA)
    await hall.ask(
        ChangePerson(was=ended, person=replace(ended, mandate=False), reason="chuyển công tác"),
        CLERK,
    )
    await tablet.due("Xác nhận đề cử")
    await tablet.says("Người đề cử phải là đại biểu đương nhiệm.")
    await tablet.key("Vì sao?").click()
    await page.get_by_text("Hội đồng nhân dân biểu quyết công khai chốt danh sách").wait_for()
    await page.get_by_text("Căn cứ: Luật Tổ chức chính quyền địa phương").wait_for()
    await tablet.key("Trở lại").click()
    await page.locator(".sure").get_by_role("heading", name=NAME).wait_for()


async def test_a_list_that_is_closed_meanwhile_takes_nobody_and_is_only_read(hall: Hall) -> None:
    election = await opened(hall)
    tablet, guest = await hall.tablet(), await hall.tablet(INVITEE)
    page = tablet.page
    await to_list(tablet)
    await naming(tablet, HEAD)
    await chosen(tablet)
    await closed_list(hall, election)
    await page.locator(".gold", has_text="Danh sách ứng cử đã chốt").click(force=True)
    await page.get_by_text("sau đó không thêm hoặc rút tên").wait_for()
    await to_list(tablet)
    await page.locator(".closing", has_text="cần 43/85, có 82").wait_for()
    assert await page.get_by_role("button", name="Đề cử").count() == 0
    assert await page.get_by_role("button", name="Rút tên").count() == 0
    await looked_over(tablet, "elections-closed")
    await tablet.key("Xem biểu quyết").click()
    await page.locator(".vd.adopted", has_text="THÔNG QUA").wait_for()
    await to_list(guest)
    await guest.page.locator(".closing", has_text="Danh sách ứng cử đã chốt").wait_for()


async def test_an_onlooker_reads_the_list_and_nominates_nobody(hall: Hall) -> None:
    await opened(hall)
    guest = await hall.tablet(INVITEE)
    await guest.key("Xem danh sách").click()
    await guest.page.get_by_text("Đại biểu Trương Kim Ngọc Yến đề cử").wait_for()
    assert await guest.page.get_by_role("button", name="Đề cử").count() == 0
