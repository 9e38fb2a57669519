"""The tablet's first screen leads to the delegate's home page, also during a sitting."""

import pytest

from tests.delegate_ui.test_look import VOTING, dressed

pytestmark = pytest.mark.slow


async def test_the_link_counts_what_waits(hall) -> None:
    await hall.open(*VOTING)
    tablet = await dressed(hall, "phone", "dark", "vi")
    todos = [{"title": title, "path": "/my/messages"} for title in ("Một", "Hai")]
    await tablet.page.route("**/shelf/waiting*", lambda route: route.fulfill(json=todos))
    await tablet.page.reload()
    await tablet.page.get_by_role("link", name="Việc của tôi (2)").click()
    await tablet.page.get_by_role("heading", name="Đang chờ tôi").wait_for()
