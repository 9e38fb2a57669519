"""Registers search everywhere."""

from hub.auth.posts import POST_HOLDERS
from office.kit.roles import TRYING
from office.kit.search import pages
from office.kit.search.sources import ListSearch
from office.kit.slice import Page, Slice

SLICE = Slice(
    pages=[Page("/office/search", TRYING | POST_HOLDERS, get=pages.results)],
    search=[ListSearch("search.page", pages.page_hits)],
)
