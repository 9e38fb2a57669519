"""The secretary signs for a test, the chair with a USB token, and the clerk issues on a phone."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from hub.meeting.kinds import Mark
from tests.hub.meeting.sentences import plan
from tests.office.papers.signing.in_browser_helpers import enter, look_at
from tests.office.papers.signing.outside_helpers import signed_by
from tests.office.papers.signing.papers import CHAIR, SECRETARY, submitted, unsigned
from tests.office.papers.signing.softhsm import PIN, plugged_in
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.timeout(240), pytest.mark.long]


def sign_with_token(page, token) -> None:
    page.get_by_role("link", name="Xem và ký").click()
    look_at(page, "paper")
    page.get_by_role("link", name="Ký biên bản").click()
    page.get_by_label("USB ký số").check()
    page.get_by_text(f"USB ký số đã cắm: {CHAIR.name}").wait_for()
    token.type("000000")
    page.get_by_role("button", name="Ký văn bản").click()
    page.get_by_text("Sai mã PIN").wait_for()
    look_at(page, "ask")
    token.type(PIN)
    page.get_by_role("button", name="Ký văn bản").click()
    page.get_by_text("Đã ký, chờ văn thư cấp số").wait_for()


def issue_on_a_phone(page, office) -> None:
    enter(page, office, "C1")
    page.set_viewport_size({"width": 390, "height": 844})
    page.goto("/office/signing/issue")
    page.get_by_label("Tệp chứng thư số").check()
    look_at(page, "issue-phone")
    page.get_by_label("Chứng thư số thử nghiệm").check()
    page.get_by_role("button", name="Cấp số và ban hành").click()
    page.get_by_text("Số 01/BB-HĐND", exact=True).wait_for()
    look_at(page, "issued-phone")
    page.set_viewport_size({"width": 1366, "height": 768})
    page.emulate_media(color_scheme="dark")
    look_at(page, "issued-dark")
    page.goto("/office/signing/1/check")
    look_at(page, "check-dark")


def test_a_paper_goes_through_three_hands(office, chromium, authority, tmp_path):
    with (
        plugged_in(tmp_path, authority, "chair", office.hub.url) as token,
        chromium.new_context(
            base_url=office.hub.url, viewport={"width": 1366, "height": 768}
        ) as context,
    ):
        office.hub.environment["NGHITRUONG_SIGNING_ROOTS_AT"] = str(authority.roots)
        office.hub.environment["NGHITRUONG_SIGNING_TOKEN_PORT"] = str(token.port)
        with office.opens(plan(mark=Mark.DEMONSTRATION)).tables() as engine:
            submitted(engine, office.hub.doors.settings, SECRETARY, CHAIR)
        context.set_default_timeout(PATIENCE_MS)
        enter(page := context.new_page(), office, "S1")
        page.goto("/office/signing/sign")
        page.get_by_role("button", name="Ký văn bản").click()
        page.get_by_text(f"Chờ {CHAIR.name} ký").wait_for()
        enter(page, office, "A1")
        sign_with_token(page, token)
        issue_on_a_phone(page, office)


def upload(page, pdf: bytes) -> None:
    file = {"name": "đã ký.pdf", "mimeType": "application/pdf", "buffer": pdf}
    page.locator(".upload input[type=file]").first.set_input_files(file)


def test_the_page_follows_a_file_that_was_signed_elsewhere(office, chromium, authority):
    office.hub.environment["NGHITRUONG_SIGNING_ROOTS_AT"] = str(authority.roots)
    with office.opens(plan(mark=Mark.DEMONSTRATION)).tables() as engine:
        for _ in range(2):
            submitted(engine, office.hub.doors.settings, CHAIR)
    with ThreadPoolExecutor() as thread:  # Playwright's event loop runs in this one
        wrong = thread.submit(signed_by, authority, unsigned(CHAIR), "secretary").result()
        signed = thread.submit(signed_by, authority, unsigned(CHAIR), "chair", "seal").result()
    size = {"width": 1366, "height": 768}
    with chromium.new_context(base_url=office.hub.url, viewport=size) as context:
        context.set_default_timeout(PATIENCE_MS)
        enter(page := context.new_page(), office, "C1")
        page.goto("/office/outgoing/1")
        upload(page, wrong)
        page.get_by_text("Văn bản cần chứng thư số của").wait_for()
        look_at(page, "outside-refused")
        upload(page, signed)
        page.get_by_text("Đã ký, chờ văn thư cấp số").wait_for()

        page.goto("/office/outgoing/2")
        page.get_by_text("Ký tay trên giấy").click()
        page.get_by_role("button", name="Cấp số cho bản giấy").click()
        page.get_by_text("Tải bản quét lên là văn bản được ban hành").wait_for()
        upload(page, signed)
        seal = page.get_by_role("link", name="Đóng dấu và ban hành")
        seal.wait_for()
        look_at(page, "outside-numbered")
        seal.click()
        look_at(page, "outside-ask")
        page.get_by_role("button", name="ban hành").click()
        page.get_by_role("link", name="Kiểm tra chữ ký số").wait_for()
        page.get_by_text("Số 01/BB-HĐND", exact=True).wait_for()
        look_at(page, "outside-issued")

        enter(page, office, "S1")
        page.goto("/office/signing/1")
        page.get_by_role("link", name="Rút về để sửa").click()
        look_at(page, "take-back")
