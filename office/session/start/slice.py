"""Registers the list of sessions and the overview of one."""

from office.kit.roles import OFFICE
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.session.start import pages

SLICE = Slice(
    pages=[
        Page("/office", OFFICE, get=pages.front),
        Page(SESSION, OFFICE, get=pages.session),
    ],
    entries=[
        Entry(Area.PREPARE, "doors.sessions_office", "/office"),
        Entry(Area.PREPARE, "office.way_overview", SESSION),
    ],
)
