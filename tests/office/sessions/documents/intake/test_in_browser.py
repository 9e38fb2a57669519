"""The clerk's evening in a real browser."""

import os
import select
import socket
from collections.abc import Iterator
from pathlib import Path
from unicodedata import normalize

import pytest
from playwright.sync_api import Browser, Page

from office.sessions.documents.intake.tables import intake_files
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import documents, pages, renditions
from tests.office.in_browser_helpers import look_at
from tests.office.sessions.documents.intake.conftest import ON_SQLITE, Intake
from tests.office.sessions.documents.intake.files import (
    FEES,
    INTAKE,
    ROAD,
    VAGUE,
    locked,
    pdf,
    until,
)
from tests.office.sessions.documents.intake.in_browser_helpers import drop
from tests.office.sessions.documents.pipeline.samples import docx_of, docx_of_gigabytes, linking_to
from tests.support.browsing import faults
from tests.support.machine import needs
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, ON_SQLITE, pytest.mark.timeout(400)]
LONG_NAME = "Báo_cáo_của_Ban_".ljust(200, "x")
ADVICE = {
    "khóa.pdf": ("Tệp có mật khẩu", "Nhập mật khẩu"),
    "rỗng.pdf": ("Tệp rỗng", "Chọn tệp khác"),
    "web.docx": ("một trang web", "Chọn tệp khác"),
    "phồng.docx": ("150 MB", "Chọn tệp khác"),
    "phim.pdf": ("lớn hơn 500 MB", "Chọn tệp khác"),
}


@pytest.fixture
def page(intake: Intake, chromium: Browser) -> Iterator[Page]:
    with chromium.new_context(base_url=intake.origin) as context:
        context.set_default_timeout(PATIENCE_MS)
        cookies = intake.clerk.browser.cookies.items()
        context.add_cookies([{"name": n, "value": v, "url": intake.origin} for n, v in cookies])
        (opened := context.new_page()).goto(INTAKE)
        yield opened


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


def odd_files(folder: Path, port: int) -> None:
    folder.mkdir()
    contents = {
        f"{LONG_NAME}.pdf": pdf(FEES, Kind.REPORT),
        normalize("NFD", "Đường ven biển.docx"): docx_of(normalize("NFD", ROAD)),
        "liên kết.docx": linking_to(f"http://127.0.0.1:{port}/a.png", VAGUE),
        "khóa.pdf": locked("Ky hop 3"),
        "rỗng.pdf": b"",
        "web.docx": b"<html><body>Xin chao</body></html>",
        "phồng.docx": docx_of_gigabytes(),
        "phim.pdf": b"%PDF-",
    }
    for name, content in contents.items():
        (folder / name).write_bytes(content)
    os.truncate(folder / "phim.pdf", 2 << 30)


def arrived(intake: Intake) -> int:
    intake.work()
    return len(intake.rows(intake_files, "id"))


@pytest.mark.long
@needs("bubblewrap", "libreoffice")
def test_odd_files_say_what_to_do_and_harm_no_other(
    intake: Intake, page: Page, tmp_path: Path
) -> None:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        odd_files(tmp_path / "gửi", listener.getsockname()[1])
        drop(page, tmp_path / "gửi")
        page.get_by_role("button", name="Không chứa bí mật nhà nước").click()
        until(lambda: arrived(intake) == 8)
        intake.work()
        assert not select.select([listener], [], [], 0)[0]
    page.goto(f"{INTAKE}?view=failed")
    for name, (why, act) in ADVICE.items():
        row = page.get_by_role("row").filter(has_text=name)
        assert why in row.inner_text(), name
        assert row.locator(".key:visible").first.inner_text() == act, name
    look_at(page, "intake_odd_files")
    ready = {name for name, state in intake.rows(renditions, "name", "state") if state == "ready"}
    assert {name[:19] for name in ready} == {LONG_NAME[:19], "Đường ven biển.docx", "liên kết.docx"}
    assert ROAD in {text for (text,) in intake.rows(pages, "text")}
    for view in ("review", "filed"):
        page.goto(f"{INTAKE}?view={view}")
        look_at(page, f"intake_odd_{view}")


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
    assert intake.rows(intake_files, "name") == [(f"{number}.rar",) for number in range(105)]
    assert not faults(page)
