"""The manual on a phone, without scripts, on paper and as a static site."""

import io
import subprocess
import sys
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread

import pikepdf
import pytest

from hub.catalogue import LANGUAGES
from hub.web.manual_contents import page_files
from tests.hub.web.in_browser_helpers import SIDEWAYS
from tests.support.browsing import ROOT, faults

pytestmark = [pytest.mark.slow, pytest.mark.no_cover]

PHONE = {"width": 360, "height": 740}


def search(page, question):
    page.get_by_role("searchbox").fill(question)
    page.keyboard.press("Enter")


def test_search_and_contents_need_no_scripts(chromium, house):
    with chromium.new_context(viewport=PHONE, java_script_enabled=False, locale="vi") as context:
        page = context.new_page()
        page.goto(f"{house.origin}/help")
        search(page, "sao luu")
        page.locator(".manual-results a[href^='/help/backup']").first.click()
        page.wait_for_url("**/help/backup*")
        page.locator("summary").first.click()
        page.locator("nav a[href='/help/delegate']").click()
        page.locator("a[href='/help/delegate'][aria-current]").wait_for()


def test_pages_and_results_are_accessible_on_a_phone(chromium, house):
    with chromium.new_context(viewport=PHONE) as context:
        page = context.new_page()
        for path in ("/help/take-part", "/help?q=pin"):
            page.goto(house.origin + path)
            assert faults(page) == []
            assert page.evaluate(SIDEWAYS) == 0


@pytest.mark.parametrize("language", LANGUAGES)
def test_each_guide_prints_on_one_a4_page(chromium, house, language):
    guides = {name for name, _ in page_files() if name.startswith("guide-")}
    assert len(guides) >= 3
    with chromium.new_context() as context:
        context.add_cookies([{"name": "nt-language", "value": language, "url": house.origin}])
        page = context.new_page()
        for name in guides:
            page.goto(f"{house.origin}/help/{name}")
            assert page.locator("article img").evaluate("picture => picture.naturalWidth"), name
            with pikepdf.open(io.BytesIO(page.pdf(prefer_css_page_size=True))) as pdf:
                sizes = [[float(side) for side in sheet.mediabox][2:] for sheet in pdf.pages]
            assert sizes == [pytest.approx([595, 842], abs=2)], name


@pytest.fixture
def site(tmp_path):
    command = [sys.executable, "-m", "scripts.site", "--out", tmp_path]
    subprocess.run(command, cwd=ROOT, check=True, timeout=150)
    handler = partial(SimpleHTTPRequestHandler, directory=tmp_path)
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


@pytest.mark.timeout(200)
def test_the_static_site_has_both_languages_and_searches_offline(chromium, site, tmp_path):
    for folder in (tmp_path, tmp_path / "en"):
        assert {file.stem for file in folder.glob("*.html")} >= {name for name, _ in page_files()}
    with chromium.new_context() as context:
        requested = []
        context.on("request", lambda request: requested.append(request.url))
        page = context.new_page()
        page.goto(site)
        search(page, "Xin chào, anh chị vui lòng cho tôi hỏi diem danh thế nào ạ?")
        page.locator(".manual-results a", has_text="điểm danh").first.click()
        page.get_by_role("link", name="English", exact=True).click()
        page.locator("html[lang=en] nav [aria-current]").wait_for()
    assert [url for url in requested if not url.startswith(site)] == []
