"""The demonstration's sample goes through every tab of the preview, with and without script."""

import pytest
from playwright.sync_api import Browser, Page

from hub.meeting.kinds import Mark
from tests.hub.meeting.sentences import plan
from tests.office.in_browser_helpers import LOOKS, look_at, signed_in
from tests.office.secretariat import Secretariat
from tests.office.sessions.session.importing.in_browser_helpers import press

pytestmark = [pytest.mark.slow, pytest.mark.timeout(180)]


def tries_sample(page: Page) -> None:
    page.goto("/office/import")
    press(page, "[action$=sample] button")


@pytest.mark.parametrize("look", [pytest.param(LOOKS[0], marks=pytest.mark.soak), LOOKS[1]])
def test_every_tab_is_fit_to_be_seen(
    chromium: Browser, office: Secretariat, look: tuple[str, ...]
) -> None:
    office.opens(plan(mark=Mark.DEMONSTRATION))
    with chromium.new_context(base_url=office.hub.url) as context:
        page = signed_in(context, office, "C1", *look)
        tries_sample(page)
        for key in ("tab:look", "tab:left", "tab:columns", "tab:ready", "edit:session"):
            if page.locator(f".folded[value='{key}']:not(:visible)").count():
                page.locator(".head .other-acts").click()
            press(page, f"[value='{key}']")
            look_at(page, "-".join(("preview", *key.split(":"), *look)))


def test_without_script_enter_corrects_and_the_gold_key_stores(
    chromium: Browser, office: Secretariat
) -> None:
    office.opens(plan(mark=Mark.DEMONSTRATION))
    with chromium.new_context(base_url=office.hub.url, java_script_enabled=False) as context:
        page = signed_in(context, office, "C1")
        tries_sample(page)
        page.fill("[name^='cell:birth_year']", "1971")
        press(page, "[value^='edit:']:not([value='edit:session'])")
        page.fill("[name^='cell:name']", "Kiều Đình Toàn")
        with page.expect_navigation():
            page.keyboard.press("Enter")
        press(page, ".gold")
        assert page.url.endswith("/office/sessions/2")
    voters = [one.name for one in office.meeting(2).people.values() if one.mandate]
    assert "Kiều Đình Toàn" in voters
    assert len(voters) == 6  # as the sample's sum says
