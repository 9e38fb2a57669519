"""The latest news, for the home page."""

from office.public.news.public import Article, articles
from portal.kit.requests import PortalRequest


def teaser(request: PortalRequest) -> list[Article]:
    return articles(request.db, request.now, 3)
