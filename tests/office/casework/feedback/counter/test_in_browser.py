"""The counter without a network."""

from unicodedata import normalize

import pytest
from playwright.sync_api import expect

from office.casework.feedback.cues import CUES, is_emergency, warnings_in
from office.kit.tabular.words import normalize_text
from tests.office.in_browser_helpers import signed_in
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.long, pytest.mark.timeout(300)]

ODD = ("HOẢ HOẠN!", normalize("NFD", "Nhà đang cháy"), "Xe đang chạy", "Cỗ ở chùa đang chay", "")
TYPE = """(all) => all.map((value) => {
  Object.assign(said, { value }).dispatchEvent(new Event("input", { bubbles: true }));
  const shown = [...document.querySelectorAll("a[data-warns], p[data-warns]")];
  return [shown.filter((it) => it.offsetParent).map((it) => it.dataset.warns),
    document.querySelector("[data-slip=due]").textContent];
})"""


@pytest.fixture
def context(chromium, office):
    """The usual one takes a lost network for a fault."""
    with chromium.new_context(base_url=office.hub.url) as made:
        made.set_default_timeout(PATIENCE_MS)
        yield made


def test_the_page_warns_without_a_network_as_the_hub_would(context, office):
    office.opens()
    page = signed_in(context, office, "C1")
    page.goto("/office/feedback/counter")
    expect(page.locator("#qr")).to_be_visible(timeout=PATIENCE_MS)
    page.wait_for_selector("[data-copy=ready]", timeout=PATIENCE_MS)
    usual = page.text_content("[data-slip=due]")
    context.set_offline(True)
    page.reload()
    expect(page.locator("[data-slip=due]")).to_have_text(usual, timeout=PATIENCE_MS)
    page.fill("#said", "Nhà đang cháy")
    expect(page.locator('[href="tel:114"]')).to_be_visible()
    texts = [*(it for cue, _ in CUES for it in (cue, normalize_text(cue))), *ODD]
    for said, (shown, due) in zip(texts, page.evaluate(TYPE, texts), strict=True):
        assert (set(shown), due != usual) == (warnings_in(said), is_emergency(said)), said
