"""A search's results as an Atom feed, so that a reader hears of new ones."""

from datetime import UTC, datetime, time
from urllib.parse import quote

from office.kit.search.rules import Query, clean_query
from portal.feeds.atom import NEVER, News, as_feed
from portal.finder.index import search_entries
from portal.kit.spelling import Search
from portal.opendata.published import PublicData

PATH = "/feeds/search/{words}.atom"  # a feed's id is its path, so the words stand in that


def path_of(query: Query) -> str:
    return PATH.format(words="_".join(quote(phrase.replace(" ", "-")) for phrase in query.phrases))


def feed(public: PublicData) -> bytes:
    """Return the entries that match the path's words exactly, as an Atom feed."""
    request = public.request
    raw_value = clean_query(request.path["words"].replace("_", " "))
    news = (
        News(
            entry.path,
            entry.title,
            entry.about,
            datetime.combine(entry.day or NEVER.date(), time(), UTC),
        )
        for entry in search_entries(request, Search(raw_value).query).entries
    )
    title = f"{request.t('council.search')}: {raw_value}"
    return as_feed(public, title, f"/search?q={raw_value}", news)
