"""An open wall shows what another process has written."""

import time

import pytest

from tests.office.in_browser_helpers import context, signed_in
from tests.office.oversight.centre.wall.helpers import report_urgent
from tests.support.pace import PATIENCE_MS

__all__ = ["context"]
pytestmark = [pytest.mark.long, pytest.mark.timeout(300)]


def test_each_change_reaches_the_wall_within_seconds(context, office, pace):
    office.opens()
    report_urgent(office)
    page = signed_in(context, office, "C1")
    with page.expect_websocket():
        page.goto("/office/centre/wall")
    for count in (2, 3, 4):
        report_urgent(office)
        begun = time.monotonic()
        page.get_by_text(f"{count} phản ánh khẩn").wait_for(timeout=PATIENCE_MS)
        took = time.monotonic() - begun
        print(f"the wall showed it after {took:.1f} s")
        assert took < pace.bar(5)
