"""The keys of the desk's panel of questioning."""

import pytest

from tests.chair_console.chamber import Chamber
from tests.delegate_ui.sitting import CHAIR
from tests.screens.questioning_helpers import PREPARED, plan
from tests.support.pace import PATIENCE

pytestmark = pytest.mark.timeout(60)


async def test_one_key_opens_the_debate_and_closes_it(chamber: Chamber) -> None:
    await chamber.open(*PREPARED, plan=plan())
    page, desk = await chamber.desk(), await chamber.screen(CHAIR, "desk")
    keys = page.locator(".side > .foot")
    await keys.get_by_role("button", name="Mở tranh luận").click()
    await desk.until(lambda parts: parts["floor"]["debate"], PATIENCE)
    await keys.get_by_role("button", name="Đóng tranh luận").click()
    await desk.until(lambda parts: not parts["floor"]["debate"], PATIENCE)
