"""While the disk is full the wall says that no ballots come in, and its clock stands."""

import asyncio
from pathlib import Path

import pytest
from playwright.async_api import Browser

from hub.auth.service import Door
from tests.hub.crowd import open_vote, prepare_vote
from tests.hub.disk_helpers import disk, pytestmark
from tests.hub.forked import ForkedHub
from tests.hub.meeting.sentences import CHAIR
from tests.hub.served import a_hub
from tests.support.browsing import ROOT, grave, pictured
from tests.support.failures import expects_error
from tests.support.servers import Disk

__all__ = ["disk", "pytestmark"]

TWO_SECONDS = "() => new Promise((passed) => setTimeout(passed, 2000))"


@pytest.mark.usefixtures("bundled")
@expects_error("the disk is full")
async def test_a_vote_does_not_seem_to_run_out(
    tmp_path: Path, disk: Disk, browser: Browser
) -> None:
    with a_hub(tmp_path / "disk" / "data", ForkedHub, NGHITRUONG_LANGUAGE="vi") as hub:
        await asyncio.to_thread(prepare_vote, hub)
        await asyncio.to_thread(hub.start)
        page = await browser.new_page(viewport={"width": 1920, "height": 1080}, locale="vi")
        paired = hub.cookies("W1", Door.WALL).items()
        await page.context.add_cookies([{"name": k, "value": v, "url": hub.url} for k, v in paired])
        async with hub.screen(CHAIR, "desk") as desk:
            await open_vote(desk)
        await page.goto(f"{hub.url}/display")
        await page.locator(".w-clock").wait_for()
        disk.fill()
        await page.get_by_role("alert").get_by_text("Ổ đĩa lưu hồ sơ đầy").wait_for()
        assert await grave(page) == []
        stood = await page.locator(".w-clock").inner_text()
        await page.evaluate(TWO_SECONDS)
        assert await page.locator(".w-clock").inner_text() == stood
        await pictured(page, ROOT / "artefacts/hall/halted.png")
        disk.empty()
        await page.get_by_role("alert").wait_for(state="detached")
