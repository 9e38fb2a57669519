"""The clerk's evening in a real browser."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page

from office.documents.intake.tables import arrivals
from office.documents.tables import documents
from tests.browsing import faults
from tests.office.documents.intake.conftest import ON_SQLITE, Intake
from tests.office.documents.intake.files import INTAKE, VAGUE, pdf
from tests.pace import PATIENCE_MS

pytestmark = [ON_SQLITE, pytest.mark.browser, pytest.mark.timeout(400)]


@pytest.fixture
def page(intake: Intake, chromium: Browser) -> Iterator[Page]:
    with chromium.new_context(base_url=intake.origin) as context:
        context.set_default_timeout(PATIENCE_MS)
        cookies = intake.clerk.browser.cookies.items()
        context.add_cookies([{"name": n, "value": v, "url": intake.origin} for n, v in cookies])
        (opened := context.new_page()).goto(INTAKE)
        yield opened


def drop(page: Page, folder: Path) -> None:
    """Drag a folder from the desktop onto the page."""
    browser = page.context.new_cdp_session(page)
    data = {"items": [], "files": [str(folder)], "dragOperationsMask": 1}
    for step in ("dragEnter", "dragOver", "drop"):
        browser.send("Input.dispatchDragEvent", {"type": step, "x": 700, "y": 400, "data": data})


def hold_slow_uploads(page: Page) -> list:
    held = []
    page.route(
        "**/office/uploads/*",
        lambda it: held.append(it) if it.request.post_data_buffer == b"slow" else it.continue_(),
    )
    return held


def test_a_dropped_folder_is_reviewed_by_keys_while_the_rest_of_it_goes_up(
    intake: Intake, page: Page, tmp_path: Path
) -> None:
    (folder := tmp_path / "gửi/Mục 3").mkdir(parents=True)
    for name, content in {"1.pdf": pdf(VAGUE), "2.pdf": b"slow", "Thumbs.db": b"x"}.items():
        (folder / name).write_bytes(content)
    held = hold_slow_uploads(page)
    drop(page, folder.parent)
    page.get_by_text("2 tệp này không chứa bí mật nhà nước?").wait_for()
    page.get_by_role("button", name="Không chứa bí mật nhà nước").click()
    page.get_by_text("Đã tải lên, chờ đến lượt").wait_for()
    intake.work()
    page.get_by_text("Theo tên tệp hoặc thư mục").wait_for()
    assert not faults(page)
    assert page.get_by_role("combobox", name="Mục khác…").is_hidden()
    page.keyboard.press("2")
    page.get_by_role("combobox", name="Mục khác…").select_option("i1")
    page.keyboard.press("Enter")
    page.get_by_role("link", name=VAGUE).wait_for()
    assert intake.rows(documents, "item", "title") == [("i1", VAGUE)]
    held[0].continue_()
    page.get_by_text("Đã gửi: 2.pdf").wait_for()


@pytest.mark.long
def test_more_than_a_hundred_files_of_one_folder_all_arrive(
    intake: Intake, page: Page, tmp_path: Path
) -> None:
    (folder := tmp_path / "gửi").mkdir()
    for number in range(105):
        (folder / f"{number}.rar").write_bytes(b"Rar!\x1a\x07")
    drop(page, folder)
    page.get_by_role("button", name="Không chứa bí mật nhà nước").click()
    page.get_by_text("Đã gửi: 104.rar").wait_for(timeout=3 * PATIENCE_MS)
    intake.work()
    page.get_by_role("link", name="Không đọc được 105").wait_for()
    assert intake.rows(arrivals, "name") == [(f"{number}.rar",) for number in range(105)]
    assert not faults(page)
