"""Every list has the same layout, on a desktop and on a phone."""

import re
from contextlib import contextmanager
from urllib.parse import urlsplit

import pytest
from lxml import html
from playwright.sync_api import expect

from tests.hub.web.in_browser_helpers import SIDEWAYS
from tests.office.query_counts_helpers import LISTS, Reader
from tests.releases.opening_helpers import opened, unpack
from tests.support.pace import PATIENCE_MS

pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(300)]

# These search, report or take files in; their fields and tabs do not narrow a list.
NOT_LISTS = re.compile(
    r"/office/(centre|kpi|petitions/report|documents/search|exchange/bodies|reception$|watch"
    r"|sessions/1/(annexes|convening|documents/intake|recordings|replay))"
)
RAW_TEXT = re.compile(r"Mozilla/\d|Traceback \(|\bobject at 0x|\{\{|\{%")
BAR = "div[@class='list-bar']"
FAULTS = {
    "tabs outside the bar": f"//main//nav[contains(@class, 'views')][not(parent::{BAR})]",
    "search outside the bar": f"//main//*[@type='search'][@name='q'][not(ancestor::{BAR})]",
    "a filter in the open": f"//{BAR}//select[not(ancestor::details[@class='filter-menu'])]",
    "two bars": f"(//{BAR})[2]",
    "the workspace in the page": "//main//*[@class='workspaces']",
    "two keys beside the title": (
        f"//main[.//{BAR}]/descendant::div[@class='head']/descendant::*"
        "[starts-with(@class, 'key')][not(ancestor::details)][2]"
    ),
}


@pytest.fixture
def reader(tmp_path, bundled):
    with opened(unpack("0e26858e", "demo", tmp_path)) as house:
        yield Reader(house)


def fetch(reader, path):
    """Return the answer to the first person who is not refused."""
    for token in reader.tokens:
        answer = reader.client.get(path, headers={"cookie": f"nt-desk={token}"})
        if answer.status_code != 403:
            break
    assert not answer.is_server_error, path
    return answer


def office_pages(reader):
    for path in LISTS:
        answer = fetch(reader, path)
        if answer.is_success and answer.headers["content-type"].startswith("text/html"):
            yield path, html.fromstring(answer.text)


def faults_of(path, page):
    found = [name for name, xpath in FAULTS.items() if page.xpath(xpath)]
    return ([] if NOT_LISTS.match(path) else found) + RAW_TEXT.findall(page.text_content())


def test_every_page_keeps_the_layout(reader):
    pages = dict(office_pages(reader))
    assert {path: found for path, page in pages.items() if (found := faults_of(path, page))} == {}
    assert sum(bool(page.xpath(f"//{BAR}")) for page in pages.values()) >= 25


def test_each_fault_is_noticed():
    page = html.fromstring(
        """<html><main><p class="workspaces">Mozilla/5.0</p><nav class="views"></nav>
        <div class="head"><a class="key"></a><a class="key gold"></a></div>
        <input type="search" name="q"><div class="list-bar"><select></select></div>
        <div class="list-bar"></div></main></html>"""
    )
    assert faults_of("/office/guests", page) == [*FAULTS, "Mozilla/5"]


def test_details_say_it_once_and_put_unfinished_steps_first(reader):
    overdue = html.fromstring(fetch(reader, "/office/tasks?status=overdue").text)
    task = html.fromstring(fetch(reader, overdue.xpath("//tbody//th/a/@href")[0]).text)
    assert task.find(".//main").text_content().lower().count("quá hạn 30 ngày") == 1
    session = html.fromstring(fetch(reader, "/office/sessions/1").text)
    steps = session.xpath("(//ol[contains(@class, 'steps-list')])[1]//small")
    done = [step.text_content().strip().startswith("Xong") for step in steps]
    assert set(done) == {False, True}
    assert done == sorted(done)


@contextmanager
def office_browser(reader, chromium, width, height):
    def answer(route):
        address = urlsplit(route.request.url)
        got = fetch(reader, f"{address.path}?{address.query}")
        kind = got.headers.get("content-type")
        return route.fulfill(status=got.status_code, content_type=kind, body=got.content)

    screen = {"viewport": {"width": width, "height": height}, "base_url": "http://office.test"}
    with chromium.new_context(**screen) as context:
        context.set_default_timeout(PATIENCE_MS)
        context.route("**/*", answer)
        context.route_web_socket("**/*", lambda _: None)
        yield context.new_page()
        context.unroute_all(behavior="ignoreErrors")


def test_today_fits_in_1300_pixels_and_its_lines_open_the_rest(reader, chromium):
    with office_browser(reader, chromium, 1366, 768) as page:
        page.goto("/office")
        height = "document.documentElement.scrollHeight"
        assert page.evaluate(height) <= 1300
        for line in page.locator("main details:not(.more-menu) > summary").all():
            line.click()
        assert page.evaluate(height) > 1300


def test_lists_fit_a_phone(reader, chromium):
    lists = [path for path, page in office_pages(reader) if page.xpath(f"//{BAR}")]
    with office_browser(reader, chromium, 390, 844) as page:
        for path in lists:
            page.goto(path)
            assert page.evaluate(SIDEWAYS) <= 0, path
            assert page.locator(".gold:visible").count() <= 1, path
            for menu in page.locator(".filter-menu, .more-menu").all():
                menu.locator("summary").first.click()
                box = menu.locator("xpath=div").bounding_box()
                assert 0 <= box["x"] <= 390 - box["width"], path
                page.keyboard.press("Escape")
                expect(menu).not_to_have_attribute("open", "")
        page.goto("/office/tasks")
        expect(page.locator("tbody tr").nth(1)).to_be_in_viewport()
