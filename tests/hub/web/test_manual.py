"""The hub serves its manual to anybody, whole, in the reader's language."""

import re

import pytest

from hub.catalogue import LANGUAGES
from hub.web.manual_contents import page_files, resolve_link
from hub.web.markdown import as_html
from office.kit.registry import manual_pages
from tests.hub.web.guests import House
from tests.support.browsing import ROOT

OURS = re.compile(r'(?:href|src)="(/(?:help|static/manual)[^"#]*)')


@pytest.mark.slow
@pytest.mark.no_cover
def test_every_page_and_picture_is_reached_from_the_contents(house: House) -> None:
    browser = house.guest().browser
    for language in LANGUAGES:
        browser.cookies.set("nt-language", language)
        left, seen = {"/help", "/help/README"}, set[str]()
        while left:
            seen.add(path := left.pop())
            answer = browser.get(path)
            assert answer.status_code == 200, path
            left |= set(OURS.findall(answer.text) if path.startswith("/help") else ()) - seen
        manual = {f"/help/{name}" for name, _ in page_files()}
        assert manual - seen == set()
        pictures = (ROOT / "docs/pictures" / language).iterdir()
        assert {f"/static/manual/{language}/{one.name}" for one in pictures} <= seen


def test_a_link_to_an_english_heading_leads_to_its_translation() -> None:
    file = page_files()["ARCHITECTURE", "en"]
    url = resolve_link(file, "docs/README.md#manual", "vi", pages="/help/{}", pictures="")
    assert url == "/help/README#hướng-dẫn-sử-dụng"


def test_a_live_screen_gets_the_bare_text_in_its_own_language(house: House) -> None:
    browser = house.guest().browser
    for language in LANGUAGES:
        text = browser.get(f"/help/chair?part={language}").text
        assert text.startswith(f'<article class="manual" lang="{language}"><h1')
        assert "Tiếng Việt</a>" not in text


def test_a_technical_page_says_that_it_is_english(house: House) -> None:
    browser = house.guest().browser
    browser.cookies.set("nt-language", "vi")
    assert "chỉ có bản tiếng Anh" in browser.get("/help/ARCHITECTURE").text
    assert "chỉ có bản tiếng Anh" not in browser.get("/help/chair").text


def test_nothing_but_pages_is_served(house: House) -> None:
    browser = house.guest().browser
    for path in (
        "/help/none",
        "/help/chair.md",
        "/help/..%2FREADME",
        "/static/manual/..%2FREADME.md",
    ):
        assert browser.get(path).status_code == 404, path


def test_markup_stays_text_and_a_link_without_an_address_stays_words() -> None:
    text = "# Hỏi & đáp\n<script>1</script>\n\n[here](a.md) [gone](b.md)\n\n<!-- made -->"
    title, html = as_html(text, {"a.md": "/help/a"}.get)
    assert title == "Hỏi & đáp"
    assert '<h1 id="hỏi--đáp">' in html
    assert "<script>" not in html
    assert "made" not in html
    assert '<a href="/help/a">here</a> <a>gone</a>' in html


def test_every_question_mark_of_a_page_names_a_page_of_the_manual() -> None:
    templates = (*ROOT.glob("hub/web/templates/*/*.html"), *ROOT.glob("office/**/*.html"))
    texts = (one.read_text(encoding="utf-8") for one in templates)
    named = {name for text in texts for name in re.findall(r"block manual %}([\w-]+)", text)}
    assert len(named) > 3
    assert {
        name for name in (*named, *manual_pages().values()) if (name, "vi") not in page_files()
    } == set()


def test_the_sign_in_page_leads_to_the_delegates_page(house: House) -> None:
    assert 'href="/help/delegate"' in house.guest().open("/sign-in").text
