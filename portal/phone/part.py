"""Registers the pages for reporting."""

from portal.kit.page import Page
from portal.phone import pages, sending

ROUTES = [
    Page("/feedback", pages.start, cache=10),
    Page("/feedback/new", pages.plain, sending.send, photos=True),
    Page("/feedback/places/at", pages.commune_here),
    Page("/feedback/places/{commune}", pages.villages, cache=60),
]
