"""On a phone: a form with a large photo, its receipt, the list, and a request for erasure."""

import io
import json
import random
import secrets

import pytest
from PIL import Image
from playwright.sync_api import expect

from office.casework.feedback.tables import cases
from office.public.submissions.tables import submission_files, submissions
from tests.office.papers.registers.desk import fill
from tests.portal.receipts.notes import serve_notes
from tests.support.browsing import ROOT, faults, pictured_now
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.timeout(240)]


@pytest.fixture
def phone(chromium):
    with chromium.new_context(viewport={"width": 390, "height": 844}) as context:
        context.set_default_timeout(PATIENCE_MS)
        yield context.new_page()


def large_photo() -> dict:
    noise = Image.frombytes("L", (600, 400), random.Random(1).randbytes(600 * 400))
    noise.resize((3000, 2000)).save(content := io.BytesIO(), "JPEG", quality=98)
    return {"name": "lớn.jpg", "mimeType": "image/jpeg", "buffer": content.getvalue()}


def check(page, name: str) -> None:
    assert faults(page) == []
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    pictured_now(page, ROOT / f"artefacts/receipts/{name}.png", full_page=True)


def check_office(phone, house) -> None:
    cookies = house.clerk.browser.cookies.items()
    with phone.context.browser.new_context(viewport=phone.viewport_size) as context:
        context.add_cookies([{"name": k, "value": v, "url": house.origin} for k, v in cookies])
        page = context.new_page()
        for name, path in (("requests", "/office/erasure"), ("request", "/office/erasure/1")):
            page.goto(house.origin + path)
            expect(page.locator("h1")).to_contain_text("Yêu cầu")
            check(page, name)


def press(page, label: str, heading: str) -> None:
    page.get_by_role("button", name=label).first.click()
    page.get_by_role("heading", name=heading).first.wait_for()
    page.wait_for_load_state()


def test_from_the_form_to_the_erasure(notes, street, phone):
    serve_notes(notes, portal_plain_reports_hour=0)  # so that only a proof of work gets through
    photo, clerk = large_photo(), street.house.clerk
    phone.goto(f"{notes.origin}/note")
    phone.get_by_label("Text").fill("Đường hỏng")
    phone.get_by_label("Số điện thoại").fill("12")
    phone.set_input_files("[type=file]", photo)
    phone.context.set_offline(True)
    phone.get_by_role("button", name="Send").click()
    expect(phone.get_by_role("alert")).to_contain_text("Chưa gửi được", timeout=PATIENCE_MS)
    phone.context.set_offline(False)
    with phone.expect_response("**/note") as refused:
        phone.get_by_role("button", name="Send").click()
    assert int(refused.value.request.all_headers()["content-length"]) < len(photo["buffer"]) / 2
    expect(phone.get_by_role("alert")).to_contain_text("Số điện thoại", timeout=PATIENCE_MS)
    check(phone, "form")
    phone.get_by_label("Số điện thoại").fill("")
    press(phone, "Send", "Đã nhận")
    assert street.house.rows(submission_files, "type") == [("jpg",)]
    expect(phone.get_by_role("button", name="In biên nhận")).to_be_visible()
    check(phone, "receipt")
    code = phone.inner_text("#receipt-code")
    phone.reload()
    expect(phone.locator("#receipt-code")).to_have_text(code, timeout=PATIENCE_MS)

    phone.goto(f"{notes.origin}/privacy")
    check(phone, "privacy")
    phone.goto(f"{notes.origin}/sent")
    press(phone, "Xem", "Đã nhận")
    press(phone, "Yêu cầu về dữ liệu cá nhân", "Yêu cầu về dữ liệu cá nhân")
    phone.get_by_role("radio", name="Xóa dữ liệu").check()
    check(phone, "erasure")
    press(phone, "Gửi yêu cầu", "Yêu cầu xóa của ông/bà")
    check_office(phone, street.house)
    clerk.open("/office/erasure/1/erase")
    clerk.follow(clerk.fill_in("/office/erasure/1/erase"))
    phone.goto(f"{notes.origin}/sent")
    expect(phone.get_by_text("đã được xóa theo yêu cầu")).to_be_visible()

    phone.goto(f"{notes.origin}/note")
    phone.get_by_label("Text").fill("Không có ảnh")
    phone.get_by_role("link", name="Chữ to").click()
    expect(phone.get_by_role("link", name="Chữ thường")).to_be_visible()
    expect(phone.locator("html.lg [name=text]")).to_have_value("Không có ảnh")
    press(phone, "Send", "Đã nhận")
    assert len(street.house.rows(submissions, "id")) == 2


def test_reports_in_the_browsers_storage_are_listed_and_forgotten(public, street, phone):
    keys = [secrets.token_hex(16) for _ in range(2)]
    for key in keys:
        street.routed(key=key)
    codes = [code for (code,) in street.house.rows(cases, "code")]
    stored = [{"code": code, "key": key} for code, key in zip(codes, keys, strict=True)]
    phone.goto(f"{public.origin}/sent")
    phone.evaluate("it => localStorage.setItem('nt-reports', it)", json.dumps(stored))
    phone.reload()
    expect(phone.locator("[data-report]")).to_have_count(2, timeout=PATIENCE_MS)
    entry = phone.locator(f'[data-report="{codes[0]}"]')
    entry.get_by_text("Bỏ khỏi danh sách").click()
    check(phone, "sent")
    with phone.expect_navigation():
        entry.get_by_role("button", name="Đồng ý bỏ").click()
    assert json.loads(phone.evaluate("localStorage.getItem('nt-reports')")) == stored[1:]
    expect(phone.locator("[data-report]")).to_have_count(1)
    phone.get_by_role("button", name="Xem").click()
    press(phone, "Yêu cầu về dữ liệu cá nhân", "Yêu cầu về dữ liệu cá nhân")


def test_a_report_that_became_a_letter_leaves_the_reporting_pages_list(public, street, phone):
    keys, clerk = [secrets.token_hex(16) for _ in range(2)], street.house.clerk
    stored = [
        {"code": street.case(street.routed(key=key)).code, "key": key, "title": title}
        for key, title in zip(keys, ("Bảo kê", "Ổ gà"), strict=True)
    ]
    typed = {"kind": "denunciation", "neutral": "Về một cán bộ."}
    clerk.follow(fill(clerk, "/office/feedback/1/letter?skip=", **typed))
    phone.goto(f"{public.origin}/sent")
    phone.evaluate("it => localStorage.setItem('nt-reports', it)", json.dumps(stored))
    phone.goto(f"{public.origin}/feedback")
    expect(phone.locator("#mine b")).to_have_text(["Ổ gà"], timeout=PATIENCE_MS)
