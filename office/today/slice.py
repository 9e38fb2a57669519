"""Registers the first page."""

from hub.auth.posts import POST_HOLDERS
from office.kit.roles import TRYING
from office.kit.slice import Area, Entry, Page, Slice
from office.today import pages

SLICE = Slice(
    pages=[
        Page("/office", TRYING | POST_HOLDERS, get=pages.front),
        Page("/office/counts", TRYING | POST_HOLDERS, get=pages.waiting),
    ],
    entries=[Entry(Area.TODAY, "areas.today", "/office", count=pages.count)],
)
