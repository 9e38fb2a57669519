"""A citizen comments on a draft from a phone, and reads the drafter's answer."""

from pathlib import Path

import pytest

from tests.portal.drafts.conftest import it
from tests.support.browsing import faults_on, pictured

__all__ = ["it"]
PHONE = {"width": 390, "height": 844}
PICTURES = Path(__file__).resolve().parents[2] / "artefacts/consultations"


async def check(user, name: str) -> None:
    assert await faults_on(user.page) == [], name
    assert await user.page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"], name
    await pictured(user.page, PICTURES / f"{name}.png", full_page=True)


@pytest.mark.slow
async def test_a_comment_is_sent_approved_and_answered(public, street, it, user):
    await user.page.set_viewport_size(PHONE)
    await user.open(public.guest(), "/drafts")
    await check(user, "drafts")
    await user.follow("Dự thảo Nghị quyết")
    await check(user, "draft")
    await user.follow("Góp ý: Điều 1")
    await user.fill("Nội dung góp ý", "Một triệu đồng không đủ mua giống.")
    await check(user, "form")
    await user.page.get_by_role("button", name="Gửi góp ý này").click()
    await user.sees("Đã nhận ý kiến góp ý")
    code = await user.page.inner_text("#receipt-code")

    await user.open(street.house.clerk, it.office_path)
    await check(user, "moderation")
    await user.tick("Điều 1")
    await user.follow("Duyệt ý kiến đã chọn")
    await user.open(street.official(), it.office_path)
    await user.tick("Điều 1")
    await user.select("Kết quả", "Tiếp thu")
    await user.fill("Nội dung tiếp thu", "Nâng lên hai triệu đồng.")
    await check(user, "answering")
    await user.follow("Trả lời ý kiến đã chọn")

    await user.open(public.guest(), "/look-up")
    await user.page.fill("main [name=code]", code)
    await user.page.press("main [name=code]", "Enter")
    await user.sees("Ý kiến đã được trả lời", "Nâng lên hai triệu đồng.")
    await user.follow("Xem dự thảo và các ý kiến")
    await user.sees("không đủ mua giống", "Sở Y tế: Tiếp thu")
    await check(user, "article")


@pytest.mark.long
async def test_the_other_office_pages_are_accessible(street, it, user):
    await user.page.set_viewport_size(PHONE)
    it.approved("Bỏ phí đi", "2", answer="Đồng ý bỏ")
    id, _ = it.sent("Gọi tôi theo số 0912345678")
    for end in ("draft", "draft/2", "edit", "comments/new", f"comments/{id}", "summary"):
        await user.open(street.house.clerk, f"{it.office_path}/{end}")
        await check(user, f"office-{end.replace('/', '-')}")
    for path in ("/office/consultations", "/office/consultations/new"):
        await user.open(street.house.clerk, path)
        await check(user, f"office-{path.rpartition('/')[2]}")
