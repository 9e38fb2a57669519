"""A wide hall on a narrow screen."""

import pytest
from playwright.sync_api import Browser

from hub.meeting.state.meeting import Seat, SeatPlan
from tests.hub.meeting.sentences import CLERK, plan
from tests.office.in_browser_helpers import signed_in
from tests.office.secretariat import ONE, Secretariat

pytestmark = [pytest.mark.slow, pytest.mark.timeout(120)]


def test_a_phone_opens_the_hall_at_its_middle(chromium: Browser, office: Secretariat) -> None:
    row = tuple(Seat(id=f"A{at}", label=f"A{at}", x=30 * at, y=10) for at in range(20))
    office.opens(plan(seats=SeatPlan(width=600, height=30, seats=row)))
    with chromium.new_context(base_url=office.hub.url) as context:
        page = signed_in(context, office, CLERK)
        page.set_viewport_size({"width": 390, "height": 844})
        page.goto(f"{ONE}/seats")
        assert page.locator(".hall.scroll").evaluate("hall => hall.scrollLeft") > 0
