"""The scripts and styles of the office's pages cross a slow line once."""

import re

from hub.web.static_files import CACHE_FOREVER


def test_a_browser_keeps_what_a_page_names_and_asks_about_any_other_version(office):
    office.opens()
    clerk = office.visitor("C1")
    urls = re.findall(r'"(/static/[^"]+\.(?:js|css)\?\w+)"', clerk.open("/office").text)
    assert {url.split("/")[2] for url in urls} == {"doors", "office"}
    for url in urls:
        named = clerk.browser.get(url)
        assert named.headers["cache-control"] == CACHE_FOREVER, url
        assert named.headers["content-encoding"] == "gzip", url
    path = urls[-1].partition("?")[0]
    for url in (path, f"{path}?0123456789ab"):
        other = clerk.browser.get(url)
        assert other.headers["cache-control"] == "no-cache"
        again = clerk.browser.get(url, headers={"if-none-match": other.headers["etag"]})
        assert again.status_code == 304
