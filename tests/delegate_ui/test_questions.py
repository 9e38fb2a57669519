"""A delegate's own question forms on the tablet."""

import pytest

from tests.delegate_ui.conftest import Hall
from tests.screens.questioning_helpers import PREPARED, TOPIC, plan

pytestmark = pytest.mark.timeout(60)


async def test_a_form_that_was_handed_in_is_withdrawn(hall: Hall) -> None:
    await hall.open(*PREPARED, plan=plan())
    tablet = await hall.tablet()
    await tablet.other("Phiếu chất vấn")
    await tablet.key("Rút phiếu").click()
    await tablet.page.locator(".qs li", has_text=TOPIC).get_by_text("Đã rút").wait_for()
