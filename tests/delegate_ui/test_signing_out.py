"""Signing out on a tablet that holds a draft."""

import pytest

from tests.delegate_ui.floor_helpers import TALKING

pytestmark = pytest.mark.slow
DRAFT = "Chưa nhất trí với báo cáo."
STORED = "JSON.stringify({ ...localStorage, ...sessionStorage })"


async def test_signing_out_warns_of_a_draft_and_deletes_it(hall):
    await hall.open(*TALKING)
    tablet = await hall.tablet()
    page = tablet.page
    await tablet.key("Gửi ý kiến bằng văn bản").click()
    await page.locator("#opinion").fill(DRAFT)
    await page.goto(f"{hall.wire.url}/account")
    assert DRAFT in await page.evaluate(STORED)

    await page.click("[action^='/sign-out'] button")
    link = page.get_by_role("link", name="Mục chỉ có trên máy này: 1")
    assert await link.get_attribute("href") == "/tablet"
    await page.get_by_role("button", name="Xóa và đăng xuất").click()
    await page.wait_for_url("**/sign-in")
    assert DRAFT not in await page.evaluate(STORED)
