"""Registers the picture of the threads and the pages that tie them."""

from office.kit.slice import Area, Entry, Page, Slice
from office.ledger import pages
from office.ledger.demo import add_demo_links
from office.ledger.following import FOLLOW, WATCH, forget_session
from office.petitions.rights import KEEP, READ

SLICE = Slice(
    pages=[
        Page(pages.PATH, READ.allowed, pages.picture, pages.acting(pages.picture)),
        Page(pages.THREAD, READ.allowed, pages.one_thread, pages.acting(pages.one_thread)),
        Page(pages.LINKS, KEEP.allowed, pages.pile, pages.acting(pages.pile)),
    ],
    entries=[Entry(Area.PROMISES, "ledger.title", pages.PATH)],
    jobs=[FOLLOW, WATCH],
    today=pages.today,
    manual="ledger",
    demo=add_demo_links,
    made_secret=forget_session,
)
