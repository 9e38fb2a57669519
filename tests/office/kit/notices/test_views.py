"""Reading one's notices, and saying where they are mailed."""

import pytest
from msgspec.structs import replace
from playwright.sync_api import Browser, expect

from db.engine import write
from hub.auth.service import DAY
from office.kit.council.profile import call_with_profile, current_profile
from office.kit.notices import notify
from office.kit.notices.mail import is_outdated
from office.kit.notices.tables import mailbox, notice
from tests.hub.auth.hall import ADMIN, CLERK
from tests.hub.web.guests import where
from tests.office.backoffice import BackOffice
from tests.office.council.units.helpers import on_sqlite

NOTICES, SETTINGS = "/office/notices", "/office/notices/settings"


def tell(backoffice: BackOffice, title: str, person: str = CLERK, days_ago: int = 0) -> None:
    with write(backoffice.office) as connection:
        at = backoffice.now - days_ago * DAY
        notify(connection, person, "jobs.notice_done", at, link="/office/jobs", title=title)


def test_only_ones_own_are_read_and_only_those_that_were_shown(backoffice: BackOffice) -> None:
    clerk = backoffice.clerk
    tell(backoffice, "của người khác", ADMIN)
    for days in (7, 3, 0):
        tell(backoffice, "<u>{x}", days_ago=days)
    assert clerk.open(f"{NOTICES}/1").status_code == 404
    assert where(clerk.open(f"{NOTICES}/3")) == "/office/jobs"
    page = clerk.open(NOTICES).text
    assert all(it in page for it in ("07:53", "Thứ Sáu", "23/11/26", "&lt;u&gt;{x}", "<b>2<"))
    assert "của người khác" not in page
    tell(backoffice, "đến sau")
    clerk.fill_in(NOTICES)
    assert [id for id, read in backoffice.rows(notice, "id", "read_at") if read] == [2, 3, 4]


def test_a_notice_whose_page_has_been_closed_to_the_reader_says_so(backoffice: BackOffice) -> None:
    with write(backoffice.office) as connection:
        notify(connection, CLERK, "jobs.notice_done", 0, link="/office/admin/health", title="")
    assert backoffice.clerk.follow(backoffice.clerk.open(f"{NOTICES}/1")) == f"{NOTICES}?closed"
    assert "không còn mở được" in backoffice.clerk.text()


def test_a_notice_whose_matter_is_gone_says_so_to_its_reader_only(backoffice: BackOffice) -> None:
    gone = "/office/units/999"
    with write(backoffice.office) as connection:
        notify(connection, ADMIN, "jobs.notice_done", 0, link=gone, title="")
    assert backoffice.clerk.open(gone).status_code == 404
    with write(backoffice.office) as connection:
        notify(connection, CLERK, "jobs.notice_done", 0, link=gone, title="")
    assert where(backoffice.clerk.open(gone)) == f"{NOTICES}?closed"


def test_a_notice_that_leads_into_a_module_that_is_off_is_not_mailed(office_db) -> None:
    profile = replace(current_profile(), modules_off=frozenset({"tasks"}))
    with write(office_db) as connection:
        for link, outdated in (("/office/tasks/7?body=1", True), ("/office/jobs", False)):
            notify(connection, CLERK, "jobs.notice_done", 0, link=link, title="")
            row = connection.execute(notice.select().filter_by(link=link)).one()
            assert call_with_profile(profile, is_outdated, connection, row, 0) is outdated


def test_address_and_topics_are_kept_and_test_mails_are_bounded(backoffice: BackOffice) -> None:
    clerk = backoffice.clerk
    assert "chưa cài đặt máy chủ thư" in clerk.open(SETTINGS).text
    assert clerk.fill_in(SETTINGS, address="thu@example,test", topic=["jobs"]).status_code == 400
    assert 'value="jobs" checked' in clerk.page
    assert 'value="units" checked' not in clerk.page
    clerk.follow(clerk.fill_in(SETTINGS, address="Thu@example.test", topic=["jobs"]))
    [(address, muted)] = backoffice.rows(mailbox, "address", "muted")
    assert (address, "units" in muted, "jobs" in muted) == ("thu@example.test", True, False)
    for status in [303] * 5 + [400]:
        clerk.open(SETTINGS)
        assert clerk.fill_in(SETTINGS, trial="1").status_code == status


@pytest.mark.slow
@on_sqlite
def test_the_drawer_leaves_what_is_being_typed(backoffice: BackOffice, chromium: Browser) -> None:
    tell(backoffice, "100 tệp")
    page, cookies = chromium.new_page(), backoffice.clerk.browser.cookies.items()
    page.context.add_cookies(
        [{"name": n, "value": v, "url": backoffice.origin} for n, v in cookies]
    )
    page.goto(backoffice.origin + SETTINGS)
    page.fill("#field-address", "thu@example.test")
    bell = page.locator(f'.top [href="{NOTICES}"]')
    bell.click()
    page.get_by_role("dialog").get_by_text("100 tệp").wait_for()
    page.get_by_role("button", name="Đã đọc hết").click()
    page.locator(".drawer").wait_for(state="hidden")
    expect(bell).to_have_text("Thông báo")
    expect(bell).to_be_focused()
    expect(page.locator("#field-address")).to_have_value("thu@example.test")
