"""A clerk uploads a Word file and answers its questions in a real browser."""

import pytest
from playwright.sync_api import expect, sync_playwright

from hub.auth.service import Door
from tests.office.casework.petitions.meetings.planning import add_communes, plan
from tests.office.papers.paperwork.in_word import edited, with_line
from tests.support.browsing import QUICK, ROOT, faults, pictured_now
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240)]
PAPER = "/office/papers/voter-meeting/1"


@pytest.mark.parametrize("width", [1366, pytest.param(390, marks=pytest.mark.long)])
def test_a_file_is_previewed_and_its_venue_is_asked_for(office, width):
    office.hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    office.opens()
    with office.tables() as tables:
        add_communes(tables)
    plan(clerk := office.visitor("C1"), venue="Thôn 3")
    file = edited(clerk.open(f"{PAPER}/file?as=docx").content, {"Thôn 3": "Nhà văn hóa thôn 7"})
    file = with_line(edited(file, {"Số:": "Số: 5"}), "Địa điểm", "Giao UBND xã bố trí loa đài.")

    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(**QUICK)
        page = browser.new_page(viewport={"width": width, "height": 768})
        page.set_default_timeout(PATIENCE_MS)
        cookies, url = office.hub.cookies("C1", Door.DESK), office.hub.url
        page.context.add_cookies([{"name": n, "value": v, "url": url} for n, v in cookies.items()])

        def look(name):
            assert faults(page) == []
            assert page.evaluate("document.documentElement.scrollWidth") <= width
            pictured_now(page, ROOT / f"artefacts/word/{name}-{width}.png", full_page=True)

        page.goto(url + PAPER)
        page.get_by_label("Tệp DOCX đã sửa").set_input_files(
            {"name": "giay-moi.docx", "mimeType": "application/octet-stream", "buffer": file}
        )
        page.get_by_role("button", name="Xem các thay đổi").click()
        page.get_by_text("2 thay đổi trong tệp").wait_for()
        look("preview")
        page.get_by_role("button", name="Nhận các thay đổi đã chọn").click()
        venue = page.get_by_label("Địa điểm")
        page.get_by_label("Sửa hồ sơ theo văn bản").wait_for()
        expect(venue).to_be_hidden()
        page.get_by_label("Sửa hồ sơ theo văn bản").check()
        expect(venue).to_have_value("Nhà văn hóa thôn 7")
        page.get_by_label("Giữ như đã viết").check()
        look("questions")
        page.get_by_role("button", name="Lưu các lựa chọn").click()
        page.get_by_text("Khi ban hành, hồ sơ sẽ đổi").wait_for()
        look("settled")
        browser.close()
