"""The tablet's menu leads to the delegate's home page, also during a sitting."""

import pytest

from hub.meeting.votes.vote_end import CloseVote
from tests.delegate_ui.look_helpers import VOTING, dressed

pytestmark = pytest.mark.slow


async def test_the_link_counts_what_waits(hall) -> None:
    await hall.open(*VOTING)
    tablet = await dressed(hall, "phone", "dark", "vi")
    todos = [{"title": title, "path": "/my/messages"} for title in ("Một", "Hai")]
    await tablet.page.route("**/shelf/waiting*", lambda route: route.fulfill(json=todos))
    await tablet.page.reload()
    await tablet.other("Việc của tôi (2)")
    await tablet.page.get_by_role("heading", name="Đang chờ tôi").wait_for()


async def test_the_count_is_fetched_again_after_an_outage_but_not_during_a_vote(hall) -> None:
    await hall.open(*VOTING)
    page = (await dressed(hall, "phone", "dark", "vi")).page
    todos = [{"title": "Một", "path": "/my/messages"}]
    await page.route("**/shelf/waiting*", lambda route: route.fulfill(json=todos))
    hall.wire.cut()
    await page.locator(".away").wait_for()
    hall.wire.mend()
    await page.locator(".top .menu > button").click()
    await page.get_by_role("menuitem", name="Việc của tôi (1)").wait_for()
    todos.append({"title": "Hai", "path": "/my/messages"})
    asked: list[str] = []
    page.on("request", lambda request: asked.append(request.url))
    hall.wire.cut()
    vote = await hall.vote()
    hall.wire.mend()
    await page.locator(".cover").wait_for()
    assert not [url for url in asked if "/shelf/waiting" in url]
    await hall.ask(CloseVote(vote=vote))
    await page.locator(".top .menu > button").click()
    await page.get_by_role("menuitem", name="Việc của tôi (2)").wait_for()
