"""What holds for every route of the portal: who gets what, the cache, and strict headers."""

import re
import tomllib
from pathlib import Path

import pytest
from starlette.responses import PlainTextResponse

from hub.errors import UserError
from portal.application import pages
from portal.kit.app import PortalApp
from portal.kit.cache import OVERHEAD, Cache, CacheKey, encode_response
from portal.kit.handlers import SMALL_FORM_BYTES, FormBudget
from portal.kit.page import Page


def test_every_route_is_listed_with_its_methods():
    listed = {}
    for file in Path(__file__).parent.rglob("access.toml"):
        listed |= tomllib.loads(file.read_text("utf-8"))
    declared = {it.path: {"GET": it.get, "POST": it.post} for it in pages()}
    assert {path: set(it) for path, it in listed.items()} == {
        path: set(filter(it.get, it)) for path, it in declared.items()
    }


@pytest.mark.slow
def test_anybody_gets_strict_answers_and_nothing_of_the_office(public):
    public.street.reported(said="riêng tư")
    browser = public.guest().browser
    for page in pages():
        path = re.sub(r"\{[^}]+\}", "1", page.path)
        for answer in browser.get(path), browser.post(path):
            assert answer.status_code < 500, path
            assert "default-src 'none'" in answer.headers["content-security-policy"]
            assert "riêng tư" not in answer.text
        if page.post and not page.for_apps:
            assert browser.post(path, headers={"origin": "https://a.example"}).status_code == 403
    for path in ("/office", "/static/office/office.css", "/static/kit/%2e%2e/cache.py"):
        assert browser.get(path).status_code == 404


def test_a_cached_page_is_drawn_once_for_each_language_and_knows_nobody(public):
    drawn, clock = [], [0]

    def draw(visit):
        drawn.append((visit.address, visit.headers))
        return PlainTextResponse(visit.language * 400)

    public.rebuilt(lambda: clock[0])
    page = Page("/a", draw, lambda visit: visit.redirect("/a?done"), cache=5)
    public.app = PortalApp(public.portal, [Page("/{x}", lambda _: PlainTextResponse("x")), page])
    browser = public.guest().browser
    first = browser.get("/a")
    assert first.headers["content-encoding"] == "gzip"
    assert browser.get("/a", headers={"accept-encoding": ""}).content == b"vi" * 400
    assert browser.get("/a", headers={"if-none-match": first.headers["etag"]}).status_code == 304
    assert browser.get("/a", headers={"cookie": "nt-desk=x; nt-portal=en"}).text == "en" * 400
    assert drawn == [("", {})] * 2
    browser.post("/a")
    browser.get("/a")
    clock[0] = 5
    browser.get("/a")
    assert len(drawn) == 4


def test_a_form_that_is_too_large_or_broken_is_refused(public):
    public.app = PortalApp(public.portal, [Page("/a", post=lambda visit: visit.redirect("/"))])
    browser = public.guest().browser
    assert browser.post("/a", data={"a": "x" * 70_000}).status_code == 413
    assert browser.post("/a", files={"a": b"x"}).status_code == 400
    broken = {"content-type": "multipart/form-data; boundary=b"}
    assert browser.post("/a", content=b"cut off", headers=broken).status_code == 400


async def test_forms_on_their_way_are_bounded_and_large_ones_leave_room_for_small_ones():
    async def part():
        return {"body": bytes(SMALL_FORM_BYTES)}

    forms = FormBudget(4 * SMALL_FORM_BYTES)
    for _ in range(2):  # what is over gives its room back
        with forms.track(part) as large, forms.track(part) as a, forms.track(part) as b:
            await large()
            await large()
            with pytest.raises(UserError):
                await large()
            await a()
            with pytest.raises(UserError):
                await b()


def test_the_cache_is_bounded():
    cache, kept = Cache(lambda: 0, 2 * OVERHEAD + 100), encode_response(PlainTextResponse("x"))
    a, b, c = (CacheKey(it, b"", "vi", False) for it in "abc")
    for asked in (a, b, c):
        cache.put(asked, kept, 1)
        cache.get(a)
    assert [bool(cache.get(it)) for it in (a, b, c)] == [True, False, True]


@pytest.mark.slow
def test_the_first_page_keeps_a_readers_choices_and_says_when_no_reports_are_taken(public):
    guest = public.guest()
    guest.open("/")
    assert 'href="/feedback"' in guest.page
    styles = guest.browser.get(re.findall(r"/static/council/portal.css\?\w+", guest.page)[0])
    assert "immutable" in styles.headers["cache-control"]
    assert "prefers-color-scheme: dark" in styles.text
    assert guest.open("/choose?language=en&back=//a.example").headers["location"] == "/"
    assert guest.open("/choose?large=1&back=/news?b").headers["location"] == "/news?b"
    public.switch(takes_reports=False)
    guest.open("/")
    assert 'lang="en" class="lg"' in guest.page
    assert "not taken online" in guest.page
    assert 'href="/feedback"' not in guest.page
