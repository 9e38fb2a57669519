"""The pages of the bodies' rules, in a browser."""

import pytest

from tests.hub.meeting.sentences import CLERK
from tests.office.in_browser_helpers import LOOKS, look_at, signed_in
from tests.office.sessions.meetings.council import STANDING, Council
from tests.office.sessions.session.importing.in_browser_helpers import press

pytestmark = [pytest.mark.long, pytest.mark.timeout(180)]


def test_a_clerk_names_the_standing_committees_secretary(chromium, office):
    council = Council(office)
    office.hub.start()
    with chromium.new_context(base_url=office.hub.url) as context:
        page = signed_in(context, office, CLERK, *LOOKS[0])
        page.goto("/office/bodies/standing/1")
        page.select_option("[name=secretary]", "X2")
        look_at(page, "bodies-form")
        press(page, ".key.gold")
        look_at(page, "bodies-list")
    assert council.plan(STANDING).host.secretary == "X2"


@pytest.mark.parametrize("look", [LOOKS[0], LOOKS[-1]])
def test_the_councils_rules_are_saved_before_its_first_session(chromium, office, look):
    office.hub.start()
    with chromium.new_context(base_url=office.hub.url) as context:
        page = signed_in(context, office, "admin", *look)
        page.goto("/office/bodies")
        press(page, "main .rows a")
        page.fill("#first_speech", "5")
        press(page, ".key.gold")
        assert page.input_value("#first_speech") == "5"
        look_at(page, f"council-rules-{'-'.join(look)}")
        for summary in page.locator("main summary").all():
            summary.click()
        look_at(page, "council-rules-unfolded")
