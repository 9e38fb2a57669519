"""A clerk brings 55 real resolutions into an empty installation."""

import shutil

import pytest

from office.decisions.library.act_import.queue_views import PATH
from office.decisions.record.life.tables import entered, links
from tests.office.conftest import ROOT
from tests.office.decisions.library.act_import.helpers import imported
from tests.office.decisions.library.act_import.samples import resolution
from tests.office.in_browser_helpers import look_at
from tests.office.sessions.documents.intake.conftest import ON_SQLITE
from tests.office.sessions.documents.intake.in_browser_helpers import drop
from tests.support.pace import PATIENCE_MS

RESOLUTIONS = ROOT.parent / "shared" / "data" / "resolutions"
pytestmark = [pytest.mark.long, pytest.mark.timeout(600), ON_SQLITE]


@pytest.fixture
def page(backoffice, chromium):
    origin = backoffice.origin
    with chromium.new_context(base_url=origin, viewport={"width": 1366, "height": 768}) as context:
        context.set_default_timeout(PATIENCE_MS)
        cookies = backoffice.clerk.browser.cookies.items()
        context.add_cookies([{"name": n, "value": v, "url": origin} for n, v in cookies])
        yield context.new_page()


@pytest.mark.skipif(not RESOLUTIONS.is_dir(), reason="the real resolutions are not shipped")
def test_one_drop_a_few_clicks_and_each_question_answered(backoffice, page, tmp_path):
    folder = tmp_path / "Nghị quyết"
    shutil.copytree(RESOLUTIONS, folder, ignore=shutil.ignore_patterns("README.md"))

    def click(role, name):
        page.get_by_role(role, name=name).first.click()

    page.goto("/office/library")
    with page.expect_navigation(url=PATH):
        click("link", "Nhập văn bản")
    look_at(page, "act-import-empty")
    drop(page, folder)
    click("button", "Không chứa bí mật nhà nước")
    page.locator(".sending.idle").wait_for(state="attached")
    with page.expect_navigation(timeout=5 * PATIENCE_MS):
        backoffice.work()
    assert page.get_by_text("index.csv").is_visible()
    look_at(page, "act-import-review")
    page.set_viewport_size({"width": 390, "height": 844})
    with page.expect_navigation():
        click("button", "văn bản đã đọc rõ")
    answers = page.get_by_role("checkbox", name="Tôi đã đọc cả câu")
    for _ in range(2):
        click("checkbox", "Chọn mọi dòng")
        for answer in answers.all():
            assert not answer.is_checked()
            answer.check()
        look_at(page, "act-import-phone")
        with page.expect_navigation():
            click("button", "Xác nhận dòng đã chọn")

    assert page.get_by_text("Không còn gì cần xem lại").is_visible()
    assert backoffice.rows(entered, "checked") == [(True,)] * 55
    assert set(backoffice.rows(links, "state")) == {("confirmed",)}


def test_a_corrected_copy_is_compared_and_taken(backoffice, page):
    first = resolution(12, "Hỗ trợ 500.000 đồng mỗi tháng.")
    corrected = first.replace("500.000", "800.000").replace("ngày 10", "ngày 11")
    imported(backoffice, {"a.txt": first, "b.txt": first, "đính chính.txt": corrected})
    page.goto(PATH)
    look_at(page, "act-import-other-text")
    page.get_by_role("link", name="So sánh và chọn").first.click()
    page.get_by_role("insertion").filter(has_text="800.000").wait_for()
    look_at(page, "act-import-comparison")
    page.get_by_role("button", name="Dùng bản khác").click()
    page.get_by_role("deletion").filter(has_text="800.000").wait_for()
    page.set_viewport_size({"width": 390, "height": 844})
    look_at(page, "act-import-comparison-phone")
    assert backoffice.rows(entered, "file_name") == [("đính chính.txt",)]
