"""A delegate takes notes and photos on a phone, with no network and a browser that is closed."""

import base64

import pytest
from playwright.sync_api import sync_playwright
from sqlalchemy import select

from hub.auth.service import Door
from office.oversight.supervision.visits.tables import entries
from tests.office.oversight.supervision.visits.travelling import (
    ONE,
    OWN,
    add_supervision,
    camera_photo,
    plan,
    upright_size,
)
from tests.office.typing_page import says
from tests.support.browsing import QUICK, faults
from tests.support.machine import needs
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.long, pytest.mark.timeout(240)]

PHONE = {**QUICK, "viewport": {"width": 390, "height": 844}}
STORED = "(await (await import('/static/office/bundle/unsent-store.js')).everything())"
PHOTO = f"""async () => btoa([...new Uint8Array({STORED}.find((one) => one.bytes).bytes)]
  .map((byte) => String.fromCharCode(byte)).join(""))"""
WAITING = f"async () => {STORED}.filter((one) => one.meeting).length"
FULL = """() => { IDBObjectStore.prototype.put = () => {
  throw new DOMException("", "QuotaExceededError"); }; }"""
# The hub gets the first sending, but its answer is lost on the way back.
LOSSY = """const real = fetch; let lost = false;
window.fetch = async (address, how) => { const answer = await real(address, how);
  if (lost || !(how?.body instanceof FormData)) return answer;
  lost = true; throw new TypeError("lost"); };"""


def opened(phone, hub):
    phone.set_default_timeout(PATIENCE_MS)
    cookies = hub.cookies("A5", Door.SEAT)
    phone.add_cookies([{"name": n, "value": v, "url": hub.url} for n, v in cookies.items()])
    phone.add_init_script(LOSSY)
    page = phone.new_page()
    page.goto(hub.url + OWN)
    page.get_by_text("Trang này đã sẵn trên máy").wait_for()
    return page


def note(page, text):
    page.get_by_label("Ghi chú").fill(text)
    page.get_by_role("button", name="Lưu ghi chú").click()


def note_without_a_network(page, hub):
    note(page, "Còn mạng")
    says(page, "1 mục đã ghi")
    hub.kill()
    page.context.set_offline(True)
    note(page, "Mái dột")
    files = {"anh.jpg": camera_photo(3200, 2400), "hong.jpg": b"no photo"}
    chosen = [{"name": name, "mimeType": "image/jpeg", "buffer": it} for name, it in files.items()]
    page.locator("#gallery").set_input_files(chosen)
    page.get_by_text("Máy không đọc được ảnh hong.jpg").wait_for()
    assert upright_size(base64.b64decode(page.evaluate(PHOTO))) == (1200, 1600)
    page.reload()
    says(page, "3 mục đã ghi, 2 mục mới chỉ có trên máy này")
    page.get_by_role("button", name="Chú thích").click()
    note(page, "Cổng trạm")
    page.get_by_label("Ghi chú").fill("Gõ dở")
    assert page.evaluate(WAITING) == 3
    assert not faults(page)


def finish_with_a_full_device(page, hub):
    says(page, "3 mục đã ghi, 2 mục mới chỉ có trên máy này")
    page.get_by_role("button", name="Tôi đã ghi xong").click()
    page.get_by_text("Chưa xong được").wait_for()
    page.evaluate(FULL)
    note(page, "Máy hết chỗ")
    page.get_by_text("Máy đã đầy").wait_for()
    hub.start()
    says(page, "5 mục đã ghi")
    page.get_by_role("button", name="Xóa").first.click()
    says(page, "4 mục đã ghi")
    page.get_by_role("button", name="Hoàn tác").click()
    says(page, "5 mục đã ghi")
    page.get_by_role("button", name="Tôi đã ghi xong").click()
    page.wait_for_url("**/my")
    assert (page.evaluate(WAITING), page.evaluate("caches.keys()")) == (0, [])


@needs("chromium")
def test_notes_and_photos_outlast_the_network_and_the_browser_and_arrive_once(office, tmp_path):
    hub = office.hub
    hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    office.opens()
    with office.tables() as tables:
        add_supervision(tables, A5="Đại Biểu")
    plan(office.visitor("C1"), ["A5"])
    with sync_playwright() as playwright:
        for play in (note_without_a_network, finish_with_a_full_device):
            with playwright.chromium.launch_persistent_context(tmp_path / "p", **PHONE) as phone:
                play(opened(phone, hub), hub)
    with office.tables() as tables, tables.connect() as connection:
        saved = list(connection.scalars(select(entries.c.text).order_by(entries.c.id)))
    assert saved == ["Còn mạng", "Mái dột", "Cổng trạm", "Gõ dở", "Máy hết chỗ"]
    assert "Đã gửi hết, tính đến" in office.visitor("C1").open(ONE).text
