"""What a citizen does on the portal."""

import csv

import pytest

from office.casework.feedback import answers, dispatch
from office.casework.feedback.rules import Mark
from office.casework.feedback.tables import cases, photos
from office.oversight.ledger.sync import follow
from office.oversight.ledger.tables import promises
from portal.broadcast.storage import Listing, Shelf
from tests.office.casework.feedback.street import SCHOOL
from tests.office.council.maps.province import archive, upload
from tests.office.decisions.record.archive.sessions import RESOLUTION
from tests.office.oversight.ledger import hall
from tests.office.public.publishing.published import ASKED, published
from tests.portal.live.conftest import chamber
from tests.portal.outcomes import publish
from tests.portal.phone.land import from_camera, rows, settled
from tests.portal.resolutions.resolutions_helpers import issue

__all__ = ["chamber"]


async def use_a_phone_at_the_school(user):
    await user.page.set_viewport_size({"width": 390, "height": 844})
    await user.page.context.grant_permissions(["geolocation"])
    await user.page.context.set_geolocation(
        {"latitude": SCHOOL[0], "longitude": SCHOOL[1], "accuracy": 12}
    )


async def test_a_pothole_is_reported_looked_up_and_confirmed_as_mended(public, street, user):
    settled(street)
    await use_a_phone_at_the_school(user)
    await user.open(public.guest(), "/feedback")
    await user.upload("Chụp ảnh", "o-ga.jpg", from_camera(400), "image/jpeg")
    await user.press("Tiếp: chỗ nào")
    await user.sees("12 m")
    await user.press("Tiếp: việc gì")
    await user.tick("Đường, cầu, cống")
    await user.press("Gửi phản ánh")
    await user.sees("Đã nhận phản ánh")
    code = await user.page.inner_text(".code")
    [case] = rows(street, cases)
    assert (case["kind"], case["place"], len(rows(street, photos))) == ("road", "xã Phúc Lĩnh", 1)

    street.do(dispatch.route, case["id"], street.health)
    street.answer(case["id"])
    street.do(answers.publish, case["id"])
    await user.open(public.guest(), "/look-up")
    await user.fill("Mã trên phiếu", code)
    await user.follow("Xem")
    await user.sees("Đã vá.")
    await user.press("Đã xong")
    await user.sees("Đã xong, người báo xác nhận")
    assert street.mark(case["id"]) == Mark.CONFIRMED


@pytest.mark.slow
async def test_the_map_marks_a_report_nearby(public, street, user):
    upload(street, "tinh.pmtiles", archive())
    street.routed()
    await use_a_phone_at_the_school(user)
    await user.open(public.guest(), "/feedback/nearby")
    await user.follow("Quanh chỗ đang đứng")
    await user.sees("Ổ gà")
    await user.press("Xem bản đồ")
    await user.sees("1", within=".map-mark")
    await user.page.get_by_role("img", name="Hoàng Sa").wait_for()


@pytest.mark.slow
async def test_a_session_leads_to_the_result_of_a_vote_and_its_open_data(public, backoffice, user):
    published(backoffice)
    await user.open(public.guest(), "/sessions")
    await user.follow("Kỳ họp thứ 31")
    await user.follow(RESOLUTION)
    await user.sees("Cần 43/85, có 60.", "Tán thành 60 70,59 % 85,71 %", "Vắng mặt 15")
    ballots = csv.DictReader((await user.download("Tải số liệu")).decode("utf-8-sig").splitlines())
    assert [it["choice"] for it in ballots].count("for") == 60


@pytest.mark.slow
async def test_a_delegate_is_found_by_name(public, backoffice, user):
    published(backoffice)
    await user.open(public.guest(), "/delegates")
    await user.search("Xã, phường nơi ở, hoặc tên đại biểu", "nguyen van a17")
    await user.follow("Nguyễn Văn A17")
    await user.sees(RESOLUTION, "Tán thành", within=".voted")


@pytest.mark.slow
async def test_the_search_on_the_home_page_finds_what_was_said(public, backoffice, user):
    published(backoffice)
    await user.open(public.guest(), "/")
    await user.search("Tìm nghị quyết, đại biểu, việc", "bao gio bon xom")
    await user.sees(ASKED, "Nguyễn Văn A5")


@pytest.mark.slow
async def test_publishing_only_the_ticked_resolution_reaches_the_portal(public, street, user):
    issue(street, "a", "Về đê điều")
    issue(street, "b", "Về học phí")
    await user.open(street.house.clerk, "/office/publishing?kind=resolutions")
    await user.page.get_by_role("checkbox", name="Về đê điều").check()
    await user.follow("Công khai nội dung đã chọn")

    await user.open(public.guest(), "/resolutions")
    assert "Về học phí" not in await user.page.content()
    await user.follow("Về đê điều")
    await user.sees("01/NQ-HĐND", "Hoàn thành kè sông Trầm trước mùa lũ.")


@pytest.mark.slow
async def test_a_promise_is_found_by_who_made_it(public, backoffice, user):
    hall.hold(backoffice.doors.engine)
    follow(backoffice.office, backoffice.doors.settings)
    [(promise,)] = backoffice.rows(promises, "id")
    publish(public, "promises", promise.replace(":", "-"))
    await user.open(public.guest(), "/promises")
    await user.select("Ai hứa", "Sở Xây dựng")
    await user.follow("Lọc")
    await user.follow("Chi tiết")
    await user.sees("Hoàn thành kè sông Trầm trước mùa lũ", "Hạn 30/06/2027")


@pytest.mark.slow
async def test_the_live_page_follows_the_sitting_and_catches_up_after_a_pause(
    public, chamber, user
):
    chamber.publish()
    await user.open(public.guest(), "/live")
    chamber.do(said="Kính thưa Hội đồng")
    await user.sees("Nguyễn Văn A5", "Kính thưa Hội đồng")
    await user.press("Dừng cập nhật")
    chamber.declare("Học phí")
    await user.press("Về trực tiếp")
    await user.sees("Học phí", "Cần 43/85, có 61.")


@pytest.mark.slow
async def test_the_broadcast_player_is_started_and_stopped(public, tmp_path, user):
    public.rebuilt(broadcast_at=str(tmp_path))
    shelf = Shelf(tmp_path / "broadcast")
    with shelf.locked():
        shelf.show(Listing(12, 1.92, "abc"))
    await user.open(public.guest(), "/live?mode=audio")
    shelf.remove()  # off air, the player keeps asking, and no lease can run out meanwhile
    await user.press("Nghe trực tiếp")
    await user.sees("Lúc này không truyền tiếng và hình", within="#player")
    await user.page.get_by_role("button", name="Dừng", exact=True).click()
    assert await user.page.locator("#player button:visible").inner_text() == "Nghe trực tiếp"
