"""Registers the list of sessions and the overview of one."""

from office.kit.roles import OFFICE
from office.kit.search.sources import ListSearch
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.session.start import pages, search, today

SLICE = Slice(
    manual="preparing",
    pages=[
        Page("/office/prepare", OFFICE, get=pages.front),
        Page(SESSION, OFFICE, get=pages.session),
    ],
    entries=[
        Entry(Area.PREPARE, "doors.sessions_office", "/office/prepare"),
        Entry(Area.PREPARE, "office.way_overview", SESSION),
    ],
    search=[ListSearch("start.session", search.sessions), ListSearch("start.item", search.items)],
    today=today.today,
)
