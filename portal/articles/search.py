"""Offers the news and the permanent information pages to the search."""

from collections.abc import Iterator

from office.public.news.public import articles, standing_pages
from portal.council.entry import Entry
from portal.kit.requests import PortalRequest

KINDS = {"news": "articles.news", "page": "articles.page"}


def entries(request: PortalRequest) -> Iterator[Entry]:
    news, pages = articles(request.db, request.now), standing_pages(request.db, request.now)
    for article in news:
        about, text = (
            request.t(f"news.category_{article.category}"),
            f"{article.summary} {article.text}",
        )
        day = article.time.date() if article.time else None
        yield Entry("news", article.title, article.path, about, text, day)
    for page in pages:
        yield Entry("page", page.title, page.path, page.summary, page.text)
