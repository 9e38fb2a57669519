"""The addresses of news, permanent information pages and the sitemap."""

from functools import partial

from office.public.news.public import NEWS, PAGES
from portal.articles import sitemap, views
from portal.kit.page import Page
from portal.opendata.responses import data_page

SECONDS = 10

ROUTES = [
    Page("/news", views.news, cache=SECONDS),
    Page("/news/{slug}", partial(views.article, NEWS), cache=SECONDS),
    Page("/news/{key}/photos/{file}.jpg", partial(views.photo, NEWS)),
    Page("/pages", views.pages, cache=SECONDS),
    Page("/pages/{slug}", partial(views.article, PAGES), cache=SECONDS),
    Page("/pages/{key}/photos/{file}.jpg", partial(views.photo, PAGES)),
    Page(views.STYLE, views.style, cache=3600, fixed=True),
    data_page("/feeds/news.atom", views.feed),
    Page(sitemap.PATH, sitemap.sitemap, cache=60),
    Page("/robots.txt", sitemap.robots, cache=3600),
]
