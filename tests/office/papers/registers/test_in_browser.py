"""Every screen of both registers in a browser, and a scan that is attached and issued there."""

import pytest
from playwright.sync_api import expect

from nghitruong.demo.office.incoming import add_demo_arrivals
from nghitruong.demo.office.outgoing import add_demo_papers
from office.papers.outgoing.series import MINUTES
from tests.hub.web.in_browser_helpers import SIZES
from tests.office.in_browser_helpers import LOOKS, look_at
from tests.office.kit.register.in_browser_helpers import page, press, sign_in
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.outgoing.papers import CHAIR, on, submitted
from tests.office.papers.registers.desk import IN, OUT, attach, pdf_of
from tests.support.pace import PATIENCE_MS

__all__ = ["page"]
pytestmark = [pytest.mark.long, pytest.mark.timeout(300), on_sqlite]

PAGES = {
    "out": OUT,
    "paper": f"{OUT}/3",
    "waiting": f"{OUT}/waiting",
    "numbers": f"{OUT}/numbers",
    "new-out": f"{OUT}/new",
    "in": IN,
    "arrival": f"{IN}/6",
    "new-in": f"{IN}/new",
}


@pytest.mark.parametrize("look", LOOKS)
def test_every_screen_is_fit_to_be_seen(page, backoffice, look):
    size, theme, language = look
    add_demo_papers(backoffice.site)
    add_demo_arrivals(backoffice.site)
    with on(backoffice.office) as tx:
        paper = submitted(tx, "paper", MINUTES, signers=(CHAIR,), title="Biên bản kỳ họp thứ 5")
    attach(backoffice, f"{IN}/6", pdf_of("Giấy mời"), "Giấy mời.pdf")
    sign_in(page, backoffice, **{"nt-theme": theme, "nt-language": language})
    page.set_viewport_size(dict(zip(("width", "height"), SIZES[size], strict=True)))
    for name, path in PAGES.items():
        page.goto(path)
        look_at(page, "-".join(("registers", name, *look)))
    page.goto(f"{OUT}/{paper}")
    press(page, ".gold[form=ink]")
    scan = {"name": "scan.pdf", "mimeType": "application/pdf", "buffer": pdf_of("Biên bản")}
    page.set_input_files("input[type=file]", scan)
    page.wait_for_selector("[id^=paper-scan] [data-busy]")
    look_at(page, "-".join(("registers", "scan", *look)))
    backoffice.work()
    expect(page.locator(".entry .st.done")).to_have_count(1, timeout=PATIENCE_MS)
