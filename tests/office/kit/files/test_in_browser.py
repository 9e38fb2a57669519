"""The upload widget and the long-job part in a real browser, with a network that goes away."""

import os

import pytest

from hub.auth.service import Door
from tests.hub.auth.hall import ADMIN, CLERK
from tests.office.kit.files.sending import GUEST, PDF, add_guest
from tests.support.browsing import faults
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.timeout(180)]


@pytest.fixture
def page(backoffice, chromium):
    with chromium.new_context(base_url=backoffice.origin) as context:
        context.set_default_timeout(PATIENCE_MS)
        cookies = backoffice.clerk.browser.cookies.items()
        context.add_cookies([{"name": n, "value": v, "url": backoffice.origin} for n, v in cookies])
        yield context.new_page()


def go_offline_at_second_chunk(page):
    """Return the offsets that are sent, as they come."""
    offsets = []

    def network(route):
        offsets.extend(filter(None, [route.request.headers.get("upload-offset")]))
        if len(offsets) == 2 and route.request.method == "PATCH":
            page.context.set_offline(True)
            route.abort()
        else:
            route.continue_()

    page.route("**/office/uploads/*", network)
    return offsets


@pytest.mark.parametrize("office_url", ["sqlite"], indirect=True)
def test_an_upload_outlives_a_lost_network(backoffice, page):
    clerk, content = backoffice.clerk, PDF + os.urandom(2 << 20)
    add_guest(clerk)
    page.goto(GUEST)
    offsets = go_offline_at_second_chunk(page)
    chosen = {"rỗng.pdf": b"", "Giấy mời.pdf": content}
    files = [{"name": n, "mimeType": "application/pdf", "buffer": b} for n, b in chosen.items()]
    page.set_input_files("input[type=file]", files)
    for words in ("Tệp rỗng", "Mất kết nối. Phần đã gửi", "49 %"):
        page.get_by_text(words).wait_for()
    assert not faults(page)
    page.context.set_offline(False)
    page.get_by_text("Lưu tệp Giấy mời.pdf").wait_for()
    backoffice.work()
    page.get_by_role("button", name="Gỡ").click()
    page.get_by_text("1 tệp đã gỡ").click()
    page.get_by_role("button", name="Lấy lại").click()
    link = page.get_by_role("link", name="Giấy mời.pdf").get_attribute("href")
    assert clerk.browser.get(link).content == content
    assert [int(offset) >> 20 for offset in offsets] == [0, 1, 1, 2]
    page.goto("/office/jobs")
    assert not faults(page)


@pytest.mark.parametrize("office_url", ["sqlite"], indirect=True)
def test_an_upload_waits_for_its_sender_while_another_is_signed_in(backoffice, page):
    def come_online_as(person):
        cookie = backoffice.signed_in(person, Door.DESK).cookie("nt-desk")
        page.context.add_cookies([{"name": "nt-desk", "value": cookie, "url": backoffice.origin}])
        page.context.set_offline(False)

    add_guest(backoffice.clerk)
    page.goto(GUEST)
    go_offline_at_second_chunk(page)
    file = {"name": "a.pdf", "mimeType": "application/pdf", "buffer": PDF + os.urandom(2 << 20)}
    page.set_input_files("input[type=file]", file)
    page.get_by_text("Mất kết nối. Phần đã gửi").wait_for()
    come_online_as(ADMIN)
    page.get_by_text("trên máy này là Trần Quản Trị").wait_for()
    assert "a.pdf" not in page.content()
    come_online_as(CLERK)
    page.get_by_text("Lưu tệp a.pdf").wait_for()
