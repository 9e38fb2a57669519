"""News as an Atom feed (RFC 4287)."""

from collections.abc import Iterable
from datetime import UTC, datetime, timedelta
from html import escape
from xml.etree.ElementTree import Element, tostring

from msgspec.structs import replace

from office.decisions.record.archive.akoma import NOT_IN_XML, add
from office.public.publishing.updates import News
from portal.opendata.published import PublicData

__all__ = ["NEWEST", "News", "as_feed"]

NEWEST = 200  # one session may pass a hundred resolutions
TICK = timedelta(microseconds=1)
NEVER = datetime(2026, 1, 1, tzinfo=UTC)  # an empty feed needs a date, and must not seem to change


def _in_order(news: Iterable[News]) -> list[News]:
    """Return entries with the newest first.

    Readers sort by time, so entries of the same moment are set a tick apart.
    """
    newest, results = sorted(news, key=lambda item: item.at, reverse=True), list[News]()
    for entry in reversed(newest):
        results.append(
            replace(entry, at=max(entry.at, results[-1].at + TICK)) if results else entry
        )
    return results[::-1]


def _text(parent: Element, name: str, words: str) -> None:
    """Add a text element, as escaped HTML if it has special characters.

    Some readers take plain text for HTML. This way all show it as it was typed.
    """
    if (escaped := escape(words, quote=False)) == words:
        add(parent, name, words)
    else:
        add(parent, name, escaped, type="html")


def as_feed(public: PublicData, title: str, page: str, news: Iterable[News]) -> bytes:
    """Return the newest entries as an Atom feed. `page` is the path of the page that it follows."""
    newest = _in_order(news)[:NEWEST]
    feed_url, language = public.url(public.request.url.partition("?")[0]), public.request.language
    feed = Element("feed", {"xmlns": "http://www.w3.org/2005/Atom", "xml:lang": language})
    add(feed, "id", feed_url)
    _text(feed, "title", f"{title} · {public.council}")
    add(feed, "updated", (newest[0].at if newest else NEVER).isoformat())
    add(feed, "link", rel="self", type="application/atom+xml", href=feed_url)
    add(feed, "link", type="text/html", href=public.url(page))
    add(add(feed, "author"), "name", public.council)
    for item in newest:
        entry, url = add(feed, "entry"), public.url(item.path)
        add(entry, "id", f"{url}#{item.event}" if item.event else url)
        _text(entry, "title", item.title)
        add(entry, "updated", item.at.isoformat())
        add(entry, "link", type="text/html", href=url)
        _text(entry, "summary", item.summary or item.title)
    xml = NOT_IN_XML.sub(" ", tostring(feed, "unicode"))
    return f'<?xml version="1.0" encoding="utf-8"?>\n{xml}\n'.encode()
