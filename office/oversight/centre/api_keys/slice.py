"""Registers the page of keys."""

from office.kit.holdings import HOLDINGS
from office.kit.slice import Area, Entry, Page, Slice
from office.oversight.centre.api_keys import holdings, views
from office.oversight.centre.api_keys.keys import KEEP

SLICE = Slice(
    pages=[
        Page(views.PATH, KEEP.allowed, views.list_page, views.make),
        Page(f"{views.PATH}/{{id}}/revoke", KEEP.allowed, post=views.revoke),
    ],
    entries=[
        Entry(
            Area.PORTAL,
            "api_keys.title",
            views.PATH,
            parent="/office/portal-look",
            last=True,
            keywords="api_keys.keywords",
        )
    ],
    manual="feedback-setup",
    hooks=[HOLDINGS.implement([holdings.HOLDING])],
)
