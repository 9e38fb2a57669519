"""The tablet's menu is short, and its rarer entries stand in groups."""

import pytest
from playwright.async_api import expect

from tests.delegate_ui.reading import paperless, reads
from tests.support.browsing import ROOT, faults_on, pictured
from tests.support.menus import choose

pytestmark = pytest.mark.slow

PICTURES = ROOT / "artefacts/tablet"


async def test_the_readers_menu_on_a_phone_shows_every_line_at_once(hall):
    async with paperless(hall):
        tablet = await hall.tablet(size=(390, 844))
        await reads(tablet)
        page = tablet.page
        await page.locator(".top .menu > button").click()
        await pictured(page, PICTURES / "menu-phone.png")
        await expect(page.get_by_role("menuitem").last).to_be_in_viewport(ratio=1)
        assert await faults_on(page) == []

        account = page.get_by_role("menuitem", name="Tài khoản, cài đặt")
        await account.click()
        await expect(page.get_by_role("menuitem", name="Cài đặt máy này")).to_be_focused()
        assert (await page.get_by_role("menuitem").all_inner_texts())[2:] == [
            "English",
            "Chọn cuộc họp",
            "Tài khoản, đăng xuất",
        ]
        await pictured(page, PICTURES / "menu-account.png")
        await page.keyboard.press("Escape")
        await expect(account).to_be_focused()
        await page.keyboard.press("ArrowUp")
        await expect(page.locator("[role=menuitem]:focus")).to_be_visible()
        await expect(account).not_to_be_focused()
        await page.keyboard.press("Escape")

        await choose(page, "English")
        await page.locator("html[lang=en]").wait_for()
