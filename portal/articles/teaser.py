"""The latest news, for the home page."""

from typing import TYPE_CHECKING

from office.news.public import articles

if TYPE_CHECKING:
    from office.news.public import Article
    from portal.kit.requests import PortalRequest


def teaser(request: PortalRequest) -> list[Article]:
    with request.office.connect() as connection:
        return articles(connection, request.now, 3)
