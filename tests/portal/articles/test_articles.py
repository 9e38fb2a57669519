"""Lists of news, link previews, the feed and the sitemap."""

import feedparser
import pytest
from lxml import etree
from lxml.html import fromstring

from hub.meeting.base import SECOND
from office.kit.changes import change
from office.kit.council.store import save
from office.public.news import operations
from office.public.news.queries import get_draft
from office.public.news.tables import ArticleText
from tests.hub.auth.hall import THE_HUB
from tests.office.public.news.editing import edit, figure, press, publish
from tests.office.public.publishing.published import published


def titles(citizen, path):
    return fromstring(citizen.open(path).text).xpath("//ul[@class='stories']//a/text()")


@pytest.mark.both_databases
def test_an_article_is_listed_found_fed_and_previewed(backoffice, public):
    clerk, citizen, title = backoffice.clerk, public.guest(), 'Nước "sạch" <b>'
    assert "Chưa có tin nào" in citizen.open("/news").text
    letterhead = "<table><tr><td>HĐND XÃ<br>____</td></tr></table><p>Kính gửi: Cử tri.</p>"
    publish(clerk, title, f"{letterhead}<p>Đường ống mới.</p>{figure(clerk)}", category="voters")
    assert titles(citizen, "/news?category=voters") == [title]
    assert titles(citizen, "/news?category=sessions") == []
    page = fromstring(citizen.open(path := "/news/nuoc-sach-b-1").text)
    tags = {tag.get("property"): tag.get("content") for tag in page.xpath("//meta[@property]")}
    assert (tags["og:title"], tags["og:url"]) == (title, public.origin + path)
    assert tags["og:description"] == "Đường ống mới. Khai mạc"
    assert page.xpath("//meta[@name='DC.Description']/@content") == [tags["og:description"]]
    assert tags["og:image"].startswith(public.origin)
    assert citizen.browser.get(tags["og:image"]).headers["content-type"] == "image/jpeg"
    for listing in ("/", "/search?q=duong+ong", "/sitemap.xml"):
        assert path in citizen.open(listing).text
    (entry,) = feedparser.parse(citizen.open("/feeds/news.atom").content).entries
    assert citizen.open(entry.link).headers["location"] == path


@pytest.mark.slow
def test_a_correction_keeps_its_place_among_the_pages(backoffice, public):
    clerk, citizen = backoffice.clerk, public.guest()
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        for number in range(1, 22):
            text = ArticleText(title=f"Tin {number}", body="<p>Tin.</p>", category="other")
            id = operations.create(tx.connection, "news", tx.now, text)
            operations.approve(tx, get_draft(tx.connection, id))
    backoffice.now += SECOND
    edit(clerk, "/office/news/1", title="Tin đã sửa")
    press(clerk, "/office/news/1", "approve")
    assert titles(citizen, "/news") == [f"Tin {number}" for number in range(21, 1, -1)]
    assert titles(citizen, "/news?page=2") == ["Tin đã sửa"]
    for path in ("/news/%00", "/news/-", "/pages/tin-2", "/news?category=x"):
        assert citizen.open(path).status_code == 404


@pytest.mark.slow
def test_every_page_of_the_sitemap_opens(backoffice, public):
    published(backoffice)
    publish(backoffice.clerk, "Nội quy", kind="pages")
    citizen = public.guest().browser
    address = citizen.get("/robots.txt").text.split("Sitemap: ")[1].strip()
    urls = [loc.text for loc in etree.fromstring(citizen.get(address).content).iter("{*}loc")]
    assert {public.origin + it for it in ("/", "/pages/noi-quy-1", "/sessions/1")} <= set(urls)
    assert len(urls) == len(set(urls))
    assert [url for url in urls if citizen.get(url).status_code != 200] == []


@pytest.mark.slow
def test_a_link_to_a_module_that_is_off_becomes_text(backoffice, public):
    body = '<p><a href="/contact/complaint">Gửi đơn</a> hoặc <a href="/contact">liên hệ</a>.</p>'
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        id = operations.create(
            tx.connection, "news", tx.now, ArticleText(title="Tin", body=body, category="other")
        )
        operations.approve(tx, get_draft(tx.connection, id))
        save(tx, modules_off="letters")
    (text,) = fromstring(public.guest().open("/news/tin-1").text).find_class("article")
    assert text.xpath(".//a/@href") == ["/contact"]
    assert "Gửi đơn hoặc liên hệ." in text.text_content()
