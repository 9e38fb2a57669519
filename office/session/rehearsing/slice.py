"""Registers the rehearsal."""

from office.kit.roles import HANDS_ON
from office.kit.slice import Area, Entry, Page, Slice
from office.session.rehearsing import pages

rehearsal = pages.RehearsalPages()

SLICE = Slice(
    manual="technician",
    pages=[
        Page("/office/rehearsal", HANDS_ON, get=rehearsal.front, post=rehearsal.start),
        Page("/office/rehearsal/stop", HANDS_ON, post=rehearsal.stop),
        Page("/office/rehearsal/progress", HANDS_ON, get=rehearsal.progress),
        Page("/office/rehearsal/report", HANDS_ON, get=rehearsal.report),
    ],
    entries=[Entry(Area.PREPARE, "doors.rehearsal", "/office/rehearsal")],
)
