"""A tablet's menu opens the manual within the sitting."""

import pytest

from tests.chair_console.manual_helpers import reads, searches
from tests.delegate_ui.conftest import Hall
from tests.delegate_ui.look_helpers import VOTING, dressed, looked_over

pytestmark = pytest.mark.slow


async def test_it_outlasts_a_failed_request_and_a_vote_comes_over_it(hall: Hall) -> None:
    await hall.open(*VOTING)
    tablet = await dressed(hall, "phone", "dark", "vi")
    await tablet.page.route("**/help/*", lambda route: route.abort(), times=1)
    await tablet.other("Hướng dẫn")
    await tablet.key("Thử lại").click()
    await reads(tablet.page, "delegate")
    await looked_over(tablet, "manual")
    await searches(tablet.page)
    await hall.vote()
    await tablet.choice("for").wait_for()
