"""News, standing pages and their photos."""

from starlette.responses import RedirectResponse, Response

from hub.web.security import YEAR
from office.kit.files.content import read_stored_file
from office.kit.rendering import STATIC, static_url
from office.kit.shortcuts import or_404, truthy_or_404
from office.public.news import public
from office.public.news.public import CATEGORIES, NEWS, PAGES, RECEPTION
from office.public.publishing.meetings.public import meetings_not_over
from office.public.publishing.updates import News
from portal.council.layout import render_page
from portal.council.paging import Paged
from portal.feeds.atom import as_feed
from portal.kit.requests import PortalRequest
from portal.opendata.published import PublicData

STYLE = "/news/article.css"
NEXT_DAYS = 10
OTHER_NEWS = 3
# A withdrawn photo must soon leave browsers and proxies. Zalo and Facebook show it on their sites.
PHOTO_HEADERS = {"cache-control": "no-cache", "cross-origin-resource-policy": "cross-origin"}


def news(request: PortalRequest) -> Response:
    every = public.articles(request.db, request.now)
    category, used = request.query.get("category", ""), {article.category for article in every}
    truthy_or_404(category in ("", *CATEGORIES))
    return render_page(
        request,
        "articles/news.html",
        paged=Paged(request, [article for article in every if category in ("", article.category)]),
        categories=[name for name in CATEGORIES if name in used or name == category],
        category=category,
    )


def pages(request: PortalRequest) -> Response:
    found = public.standing_pages(request.db, request.now)
    return render_page(request, "articles/pages.html", pages=found)


def article(kind: str, request: PortalRequest) -> Response:
    """Show an article or a standing page. An address with an older title is redirected.

    The page about receiving citizens also lists the next reception days.
    """
    found = or_404(public.article(request.db, kind, request.path["slug"], request.now))
    if found.slug != request.path["slug"]:
        return RedirectResponse(found.path, 302)
    latest = public.articles(request.db, request.now, OTHER_NEWS + 1) if kind == NEWS else []
    has_days = (kind, found.key) == (PAGES, RECEPTION)
    meetings = meetings_not_over(request.db, request.now) if has_days else []
    days = [day for day in meetings if day.kind == "reception" and not day.cancelled]
    return render_page(
        request,
        "articles/article.html",
        article=found,
        others=[other for other in latest if other.key != found.key][:OTHER_NEWS],
        days=days[:NEXT_DAYS] if has_days else None,
        style=f"{STYLE}?{static_url('article.css').partition('?')[2]}",
    )


def photo(kind: str, request: PortalRequest) -> Response:
    """Serve a file only while the public version of its article shows it."""
    found = or_404(public.article(request.db, kind, request.path["key"], request.now))
    file = request.path["file"]
    truthy_or_404(any(file in (photo.file, photo.small) for photo in found.photos))
    content = read_stored_file(request.settings, file)
    return Response(content, headers=PHOTO_HEADERS, media_type="image/jpeg")


def style(request: PortalRequest) -> Response:
    """Serve the articles' stylesheet. The office's preview uses the same file."""
    headers = {"cache-control": f"max-age={YEAR}"}  # links to it include its digest
    return Response((STATIC / "article.css").read_bytes(), headers=headers, media_type="text/css")


def feed(data: PublicData) -> bytes:
    """Return the news as an Atom feed.

    An entry has the short address, which stays the same if its title is corrected.
    """
    articles = public.articles(data.connection, data.now)
    entries = (
        News(f"/{NEWS}/{article.key}", article.title, article.description, article.time)
        for article in articles
        if article.time
    )
    return as_feed(data, data.request.t("articles.news"), f"/{NEWS}", entries)
