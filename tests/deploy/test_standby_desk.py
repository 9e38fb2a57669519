"""The desk while a machine of the record is missing: what it says, and the key that goes on."""

import asyncio
from pathlib import Path

import pytest
from playwright.async_api import Browser

from tests.deploy.standby_desk_helpers import page_of, shown
from tests.deploy.standby_helpers import machines
from tests.hub.crowd import prepare_vote
from tests.hub.forked import ForkedHub
from tests.hub.meeting.sentences import CHAIR, TECHNICIAN
from tests.support.cluster import a_cluster
from tests.support.failures import expects_error
from tests.support.standby import Machine, both

__all__ = ["machines"]
pytestmark = [
    pytest.mark.no_cover,
    pytest.mark.timeout(180),
    expects_error("nothing was recorded", always=False),
    expects_error("Error closing cursor: OperationalError", always=False),
]

REASON = "Máy dự phòng hỏng nguồn, đồng chí Chủ tịch đã đồng ý"


@pytest.mark.long
async def test_the_desk_says_what_is_missing_and_goes_on(
    browser: Browser, bundled: None, machines: tuple[Machine, Machine], tmp_path: Path
) -> None:
    with a_cluster(tmp_path, both(*machines), "", 1, ForkedHub) as (hub,):
        prepare_vote(hub)
        hub.start()
        desk = await page_of(browser, hub, CHAIR, "/desk")
        watch = await page_of(browser, hub, TECHNICIAN, "/watch")
        await watch.wait_for_selector("#copies:has-text('hai bản')")
        await asyncio.to_thread(machines[1].kill)
        await desk.wait_for_selector(".away:has-text('Máy dự phòng không trả lời')")
        await watch.wait_for_selector("#copies:has-text('không trả lời')")
        await shown(desk, "missing")
        await desk.click(".away button")
        await desk.fill("dialog textarea, dialog input", REASON)
        await shown(desk, "asked")
        await desk.click("dialog .danger, dialog button:has-text('Tiếp tục với một bản')")
        await desk.wait_for_selector(".who .tag.one")
        await desk.wait_for_selector(".away", state="detached")
        await desk.click("header .menu > button")
        await desk.click("[role=menuitem]:has-text('Kết nối, thiết bị')")
        await desk.wait_for_selector(f".foot.note:has-text('{REASON}')")
        await shown(desk, "one-copy")
        await watch.wait_for_selector("#copies:has-text('một bản')")
        await shown(watch, "watch")
