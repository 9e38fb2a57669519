"""The chair signs on the phone although the browser is closed and the hub is killed meanwhile."""

import pytest

from nghitruong.demo.phone_service import SIGNED
from tests.office.papers.signing.in_browser_helpers import enter, look_at
from tests.office.papers.signing.mobile.phone import CITIZEN
from tests.office.papers.signing.papers import CHAIR, submitted
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.timeout(240), pytest.mark.long, pytest.mark.no_cover]


def test_the_wait_outlasts_browser_and_hub(office, chromium, authority, service):
    settings = service.settings | {"signing_roots_at": str(authority.roots)}
    office.hub.environment |= {
        f"NGHITRUONG_{name.upper()}": value for name, value in settings.items()
    }
    with office.opens().tables() as engine:
        for _ in range(3):
            submitted(engine, office.hub.doors.settings, CHAIR)
    with chromium.new_context(
        base_url=office.hub.url, viewport={"width": 1366, "height": 768}
    ) as context:
        context.set_default_timeout(PATIENCE_MS + 30_000)  # a killed worker's lease must run out
        enter(page := context.new_page(), office, "A1")
        page.goto("/office/signing/sign")
        page.get_by_label("Tài khoản trong ứng dụng").fill(CITIZEN)
        look_at(page, "phone-ask")
        page.get_by_role("button", name="Ký văn bản").click()
        page.get_by_text("Hãy mở VNPT SmartCA").wait_for()
        look_at(page, "phone-waiting")
        assert service.polled.wait(PATIENCE_MS / 1000)
        page.close()
        office.hub.kill()
        office.hub.start()
        page = context.new_page()
        page.set_viewport_size({"width": 390, "height": 844})
        page.goto("/office/signing")
        page.get_by_role("link", name="Có văn bản đang chờ ký").click()
        service.last.status = SIGNED
        page.get_by_text("Đã ký 3/3").wait_for()
        look_at(page, "phone-done")
        page.goto("/office/signing/phone")
        look_at(page, "phone-accounts")
    assert service.sizes == [3]
