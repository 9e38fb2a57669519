"""Every kind of page in the demonstration's portal, before checkers that are not ours."""

import gzip
import re
import subprocess
from importlib.resources import files
from urllib.parse import urlsplit

import httpx
import pytest

from bench.pages import reached
from tests.nghitruong.cli.running import running
from tests.support.browsing import faults
from tests.support.machine import needs
from tests.support.pace import PATIENCE
from tests.support.ports import free_port
from tests.support.servers import wait_until

pytestmark = [pytest.mark.long, pytest.mark.timeout(600)]

STARTS = ("/", "/search?q=nuoc", "/search?kind=report&q=duong", "/delegates?place=uu+loc", "/live")
# Their kind of address is shared with pages that lack changed words and a photo.
AMENDED, PROVEN = "/resolutions/06-2022-nq-hdnd", "/promises?body=Sở Nông nghiệp và Môi trường"
# Forms and the citizen's own pages are in the crawl even if the demonstration hides their links.
SPEAKING = (
    "/contact", "/contact/petition", "/contact/complaint", "/contact/delegate", "/contact/other",
    "/ask", "/drafts", "/news", "/pages", "/subscribe", "/sent", "/privacy",
)  # fmt: skip
FOLLOWED = re.compile(r"/(?!choose|static|feedback|open311|api)")
WIDER = "() => document.documentElement.scrollWidth > innerWidth"


@pytest.fixture(scope="module")
def pages(tmp_path_factory):
    data = tmp_path_factory.mktemp("demo") / "data"
    with running("demo", "--data", str(data), "--port", str(free_port()), "--json") as served:
        with httpx.Client(base_url=served.told()["portal"], timeout=PATIENCE) as citizen:
            wait_until(lambda: "/votes/" in citizen.get("/sessions/1").text, 10 * PATIENCE)
            wait_until(lambda: citizen.get(AMENDED).is_success, 10 * PATIENCE)
            wait_until(lambda: 'href="/drafts/' in citizen.get("/drafts").text, 10 * PATIENCE)
            starts = (*STARTS, *SPEAKING, AMENDED)
            kinds = {kind_of(it): it for it in reached(citizen, starts, FOLLOWED)}
            proven = re.findall(r'href="(/promises/[^"]+)', citizen.get(PROVEN).text)
            paths = dict.fromkeys((*kinds.values(), *SPEAKING, AMENDED, *proven))
            answers = [citizen.get(it) for it in paths]
        found = {str(it.url): it.content for it in answers if "html" in it.headers["content-type"]}
        assert len(found) > 15
        served = {it.url.path for it in answers if it.is_success}
        assert served >= set(SPEAKING)
        for part in ("/news/", "/pages/", "/drafts/"):
            assert any(it.startswith(part) for it in served), part
        for kind in (b"<del>", b'class="pair"', b'<img src="/evidence/', b'class="cite"'):
            assert any(kind in it for it in found.values()), kind
        yield found


def kind_of(path: str) -> tuple[object, ...]:
    """Every second segment names a thing, and the others say what it is."""
    parts = urlsplit(path)
    segments = parts.path.split("/")
    return *segments[1::2], len(segments), parts.query.partition("=")[0]


@needs("java")
def test_pages_are_valid_and_light(pages, tmp_path) -> None:
    assert [url for url, html in pages.items() if len(gzip.compress(html)) > 30_000] == []
    for url, html in pages.items():
        (tmp_path / (re.sub(r"\W", "-", url) + ".html")).write_bytes(html)
    checker = ["java", "-jar", files("vnujar") / "vnu.jar", "--errors-only", tmp_path]
    checked = subprocess.run(checker, capture_output=True, text=True, timeout=5 * PATIENCE)
    assert checked.returncode == 0, checked.stderr


@pytest.mark.parametrize(
    ("width", "theme", "choice"),
    [(1366, "light", "language=vi"), (320, "dark", "language=en"), (360, "light", "large=1")],
)
def test_pages_are_accessible_and_our_own(pages, chromium, width, theme, choice) -> None:
    page = chromium.new_page(viewport={"width": width, "height": 768}, color_scheme=theme)
    home, asked, wrong = next(iter(pages)), [], {}
    page.on("request", lambda request: asked.append(request.url))
    page.goto(f"{home}choose?{choice}&back=/")
    for url in pages:
        page.goto(url)
        if found := faults(page) + ["too wide"] * page.evaluate(WIDER):
            wrong[url] = found
        assert page.get_by_role("heading", level=1).count() == 1, url
    assert not wrong, str(wrong)
    assert [it for it in asked if not it.startswith((home, "data:"))] == []
