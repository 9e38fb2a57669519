"""The secretary signs for a test, the chair with a USB token, and the clerk issues on a phone."""

from pathlib import Path

import pytest

from hub.auth.service import Door
from hub.meeting.kinds import Mark
from tests.browsing import faults, pictured_now
from tests.hub.meeting.sentences import plan
from tests.office.signing.papers import CHAIR, SECRETARY, submitted
from tests.office.signing.softhsm import PIN, plugged_in
from tests.pace import PATIENCE_MS

pytestmark = [pytest.mark.timeout(240), pytest.mark.long]
PICTURES = Path("artefacts/signing")


def look_at(page, name: str) -> None:
    page.wait_for_load_state()
    assert not faults(page)
    pictured_now(page, PICTURES / f"{name}.png")


def enter(page, office, person: str) -> None:
    cookies = office.hub.cookies(person, Door.DESK) | {"nt-language": "vi"}
    page.context.add_cookies(
        [{"name": n, "value": v, "url": office.hub.url} for n, v in cookies.items()]
    )
    page.goto("/office")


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
