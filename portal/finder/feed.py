"""A search's results as an Atom feed, so that a reader hears of new ones."""

from __future__ import annotations

from datetime import UTC, datetime, time
from typing import TYPE_CHECKING
from urllib.parse import quote

from office.kit.search.rules import tidy_query
from portal.feeds.atom import NEVER, News, as_feed
from portal.finder.index import found
from portal.kit.spelling import Search

if TYPE_CHECKING:
    from office.kit.search.rules import Query
    from portal.opendata.published import Published

PATH = "/feeds/search/{words}.atom"  # a feed's id is its path, so the words stand in that


def path_of(query: Query) -> str:
    return PATH.format(words="_".join(quote(it.replace(" ", "-")) for it in query.phrases))


def feed(public: Published) -> bytes:
    visit = public.visit
    typed = tidy_query(visit.path["words"].replace("_", " "))
    news = (
        News(it.path, it.title, it.about, datetime.combine(it.day or NEVER.date(), time(), UTC))
        for it in found(visit, Search(typed).query)
    )
    title = f"{visit.t('council.search')}: {typed}"
    return as_feed(public, title, f"/search?q={typed}", news)
