"""Registers the resolutions of a session, and the list of all that are issued."""

from office.kit.slice import Area, Entry, Page, Slice
from office.record.resolutions import acts, demo, following, issued_pages, pages, source_pages
from office.record.resolutions.records import ISSUED, LIST, ONE, READERS, WRITERS
from office.record.resolutions.secrecy import ERASE, forget_items, forget_secrets
from office.record.resolutions.submitting import FILE, SUBMIT, issued
from office.record.resolutions.today import today

SLICE = Slice(
    pages=[
        Page(LIST, READERS, pages.every, pages.submit_ready, fields=500),
        Page(ONE, READERS, pages.front, acts.act, fields=100, file=True),  # for a long table
        Page(f"{ONE}/difference", READERS, get=pages.difference),
        Page(f"{ONE}/preview", READERS, get=pages.preview),
        Page(f"{ONE}/source", WRITERS, source_pages.front, source_pages.choose, file=True),
        Page(ISSUED, READERS, get=issued_pages.every),
        Page(ISSUED + "/{id}", READERS, get=issued_pages.front),
        Page(ISSUED + "/{id}/pdf", READERS, get=issued_pages.signed),
    ],
    entries=[
        Entry(Area.MINUTES, "resolutions.title", LIST),
        Entry(Area.MINUTES, "resolutions.issued", ISSUED),
    ],
    jobs=[following.WATCH, following.FOLLOW, following.READ, SUBMIT, FILE, ERASE, demo.MAKE],
    search=[issued_pages.SEARCH],
    today=today,
    manual="resolutions",
    demo=demo.add_demo_resolutions,
    issued=issued,
    erased=forget_secrets,
    made_secret=forget_items,
)
