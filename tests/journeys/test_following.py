"""A citizen follows a petition on a phone."""

from pathlib import Path

import pytest

from tests.office.casework.petitions.likeness.said import raised
from tests.office.kit.notices.helpers import ADDRESS
from tests.portal.outcomes import publish
from tests.portal.subscribe.conftest import own_link, readers
from tests.support.browsing import faults_on, pictured

__all__ = ["readers"]
ARTEFACTS = Path(__file__).parents[2] / "artefacts/following"


@pytest.mark.slow
async def test_a_petition_is_followed_confirmed_heard_of_and_stopped(readers, user):
    async def check(name):
        assert await faults_on(user.page) == [], name
        assert await user.page.evaluate("document.documentElement.scrollWidth") <= 390, name
        await pictured(user.page, ARTEFACTS / f"following-{name}.png", full_page=True)

    citizen, due = readers.citizen, readers.street.today
    raised(readers.house.office, "Trạm y tế thiếu thuốc", state="sent", body="Sở Y tế", due=due)
    publish(readers.public, "petitions", "KN-0001")
    await user.page.set_viewport_size({"width": 390, "height": 844})
    await user.open(citizen, "/subscribe")
    await check("choice")
    await user.open(citizen, "/petitions/KN-0001")
    await user.follow("Nhận tin khi có cập nhật")
    await user.sees("Kiến nghị: KN-0001 · Trạm y tế thiếu thuốc")
    await user.fill("Địa chỉ email", ADDRESS)
    await check("form")
    await user.follow("Gửi tin xác nhận")
    await user.sees("Hãy mở hộp thư")
    await check("sent")

    link = own_link(*readers.work())
    await user.open(citizen, link)
    await check("confirm")
    await user.follow("Xác nhận")
    await user.sees("Đã xác nhận", "KN-0001")
    await check("own")

    [digest] = readers.work(days=1)
    assert ("Đã quá hạn trả lời" in digest, own_link(digest)) == (True, link)
    await user.open(citizen, f"{link}/1")
    await user.sees("Trạm y tế thiếu thuốc", "Đã quá hạn trả lời")
    await check("digest")
    await user.follow("Ngừng tất cả")
    await user.sees("Đã ngừng nhận tin")
    await check("stopped")

    await user.open(readers.clerk(), "/office/subscriptions")
    await check("clerk")
