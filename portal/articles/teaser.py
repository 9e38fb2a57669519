"""The latest news, for the home page."""

from office.news.public import Article, articles
from portal.kit.requests import PortalRequest


def teaser(request: PortalRequest) -> list[Article]:
    with request.office.connect() as connection:
        return articles(connection, request.now, 3)
