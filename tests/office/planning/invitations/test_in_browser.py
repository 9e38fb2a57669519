"""A committee's head sets up a series with a file, and a member answers on a phone."""

import pytest

from hub.auth.service import Door
from tests.office.planning.invitations.helpers import GUEST, NEW, OWN, USUAL, send, start
from tests.office.sessions.documents.intake.files import VAGUE, pdf, until
from tests.support.browsing import faults
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240)]

DROP = """bytes => {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([new Uint8Array(bytes)], "bao-cao.pdf"));
  document.dispatchEvent(new DragEvent("drop", { dataTransfer }));
}"""


def test_one_form_with_a_file(office, chromium):
    send(start(office), NEW, **USUAL)
    url = office.hub.url

    def sign_in(person, door):
        context.clear_cookies()
        cookies = office.hub.cookies(person, door).items()
        context.add_cookies([{"name": name, "value": value, "url": url} for name, value in cookies])

    with chromium.new_context(base_url=url) as context:
        context.set_default_timeout(PATIENCE_MS)
        sign_in("A10", Door.DESK)
        page = context.new_page()
        page.goto("/office/meetings")
        assert not faults(page)
        page.get_by_role("link", name="Tạo cuộc họp").click()
        page.wait_for_url(NEW)
        sign_in("A10", Door.SEAT)
        page.goto("/my/invitations/new")
        page.evaluate(DROP, list(pdf(VAGUE)))
        page.get_by_label("Không chứa bí mật").check()
        create = page.get_by_role("button", name="Tạo và gửi giấy mời")
        create.click()
        page.locator("#field-day[aria-invalid]").fill(USUAL["day"])
        page.get_by_label("Phòng họp").fill("phong so 1")
        page.get_by_label("Chương trình").fill(USUAL["agenda"])
        page.get_by_label("Khách mời bên ngoài").fill(GUEST)
        page.get_by_text("Họp định kỳ").click()
        page.get_by_label("Lặp lại").select_option("last")
        page.get_by_text("Dời từ 30/04").wait_for()
        page.get_by_text("đã dành cho").wait_for()
        assert not faults(page)
        context.clear_cookies()
        create.click()
        page.get_by_text("Nội dung đã nhập vẫn còn").wait_for()
        sign_in("A10", Door.SEAT)
        create.click()
        page.get_by_role("link", name="In giấy mời").wait_for()
        member = office.visitor("A12", Door.SEAT)
        until(lambda: member.open("/shelf?session=3").json()["documents"])
        assert not faults(page)

        sign_in("A12", Door.SEAT)
        page.set_viewport_size({"width": 360, "height": 800})
        page.goto(OWN)
        page.get_by_role("button", name="Tham dự").click()
        page.get_by_text("Đã ghi nhận trả lời").wait_for()
        assert not faults(page)
