"""index.html from a disk, without a network: search, play, scrub, link and check."""

import re
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.office.decisions.record.archive.sessions import RESOLUTION, SAID
from tests.support.browsing import faults, pictured_now
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.timeout(180)]
ARTEFACTS = Path(__file__).resolve().parents[5] / "artefacts/archive"
AXE_READS_STYLES = re.compile(r"Connecting to 'file:[^']*\.css' violates")
SOON = {"timeout": PATIENCE_MS}


@pytest.fixture
def page(chromium: Browser) -> Iterator[Page]:
    wrong = []
    with chromium.new_context(offline=True, viewport={"width": 1366, "height": 768}) as context:
        made = context.new_page()
        made.on("console", lambda said: said.type == "error" and wrong.append(said.text))
        made.on("request", lambda asked: asked.url.startswith("file:") or wrong.append(asked.url))
        yield made
    assert [one for one in wrong if not AXE_READS_STYLES.match(str(one))] == []


def test_a_session_is_scrubbed_and_linked_to(page: Page, plain: Path) -> None:
    page.goto((plain / "index.html").as_uri())
    wall = page.locator("#wall")
    for _ in range(2):
        page.get_by_role("button", name="Biểu quyết tiếp theo").click()
    expect(wall).to_contain_text(f"{RESOLUTION}Thông quacần 43/85, có 60", **SOON)
    pictured_now(page, ARTEFACTS / "result.png")
    assert faults(page) == []
    page.get_by_role("button", name="Lấy đường dẫn tới phút này").click()
    expect(page.locator("#told")).to_contain_text("index.html#", **SOON)
    page.reload()
    expect(wall).to_contain_text("có 60", **SOON)
    page.locator("#scrub").press("End")
    expect(wall).to_have_text("Kết thúc phiên họp", **SOON)
    page.get_by_role("button", name="Mục trước").click()
    expect(page.locator("#list [aria-current]")).to_contain_text("Mục 3: Bế mạc", **SOON)


def test_words_are_found_and_heard(page: Page, plain: Path) -> None:
    page.goto((plain / "index.html").as_uri())
    wall, hits = page.locator("#wall"), page.locator("#list li")
    page.fill("#find", "THUYET minh thiệt")
    assert hits.locator("a").first.get_attribute("href").startswith("documents/")
    for typed in ("xa xac nhan dien", "xã xác nhận diện"):
        page.fill("#find", typed)
        expect(hits.first.locator("mark")).to_have_text("xã xác nhận diện", **SOON)
    hits.first.click()
    expect(wall).to_contain_text(SAID, **SOON)
    expect(wall.locator(".now")).to_have_text("xã", **SOON)
    pictured_now(page, ARTEFACTS / "found.png")
    page.get_by_role("button", name="Phát", exact=True).click()
    page.wait_for_function("() => document.querySelector('audio').currentTime > 6.2", **SOON)
    page.get_by_role("button", name="Tạm dừng").click()
    page.fill("#find", "")
    expect(page.locator("#list [aria-current]")).to_contain_text("Nguyễn Văn A5", **SOON)
    page.get_by_role("button", name="Tài liệu").click()
    pictured_now(page, ARTEFACTS / "papers.png")


def test_the_folder_is_checked_on_a_phone(page: Page, guarded: Path, tmp_path: Path) -> None:
    copy = shutil.copytree(guarded, tmp_path / "copy")
    page.emulate_media(color_scheme="dark")
    page.set_viewport_size({"width": 390, "height": 844})
    page.goto((copy / "index.html").as_uri())
    page.get_by_role("button", name="Họp kín").click()
    expect(page.locator("#wall")).to_have_text("Họp kín", **SOON)
    assert page.evaluate("document.documentElement.scrollWidth") == 390
    expect(page.locator("#alone")).to_be_hidden(**SOON)
    page.fill("#find", "bieu quyet")
    expect(page.locator("#wall")).to_be_hidden(**SOON)
    page.locator("#list button").first.click()
    expect(page.locator("#wall")).to_be_in_viewport(**SOON)
    pictured_now(page, ARTEFACTS / "phone.png", full_page=True)
    page.get_by_role("button", name="Tự kiểm tra").click()
    page.set_input_files("#folder", copy)
    expect(page.locator("#checked")).to_contain_text("đều khớp", **SOON)
    (copy / "README.txt").write_text("changed")
    page.set_input_files("#folder", copy)
    expect(page.locator("#checked")).to_contain_text("thêm vào: README.txt", **SOON)
    assert faults(page) == []
