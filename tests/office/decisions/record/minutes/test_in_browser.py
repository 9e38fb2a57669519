"""The secretary chooses and changes lines while the draft grows around what they type."""

from contextlib import contextmanager

import pytest

from hub.auth.service import Door
from tests.office.decisions.record.minutes.desk import MINUTES, MORNING, secretary_of, write
from tests.support.browsing import faults
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.timeout(180)]


@contextmanager
def at_the_desk(office, chromium, person):
    url, cookies = office.hub.url, office.hub.cookies(person, Door.DESK)
    with chromium.new_context(base_url=url, viewport={"width": 1366, "height": 768}) as context:
        context.set_default_timeout(PATIENCE_MS)
        context.add_cookies([{"name": n, "value": v, "url": url} for n, v in cookies.items()])
        page = context.new_page()
        yield page


def test_typing_goes_on_while_the_draft_changes(office, chromium):
    colleague = secretary_of(office, MORNING)
    with at_the_desk(office, chromium, "C1") as page:
        page.clock.install()
        page.goto(MINUTES)
        page.locator('#draft [data-line^="speech:"]').click()
        page.get_by_role("heading", name="Nhật ký mục 2").wait_for()
        page.get_by_text("Sửa dòng này").click()
        page.get_by_label("Nội dung", exact=True).fill("Đại biểu hỏi về đất đai.")
        with page.expect_response("**/progress") as idle:  # a look that finds nothing new
            page.clock.fast_forward(20_000)
        idle.value.finished()
        colleague.follow(write(colleague, "venue", "Địa điểm: Nhà hát."))
        page.clock.fast_forward(20_000)
        page.locator("#draft").get_by_text("Nhà hát").wait_for()
        page.locator("#why-changed").fill("Ghi theo ý")
        assert not faults(page)
        page.get_by_role("button", name="Lưu").click()
        page.get_by_text("Chỗ sửa tay 2 trong 2").wait_for()
        assert "đất đai" in page.locator("#draft [aria-current]").inner_text()
        page.wait_for_load_state()
        page.get_by_role("link", name="Chỗ sửa tay tiếp theo").click()
        page.get_by_text("Chỗ sửa tay 1 trong 2").wait_for()
