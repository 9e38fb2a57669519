"""Registers the rehearsal."""

from office.kit.navigation import has_own_machine
from office.kit.roles import OPERATORS
from office.kit.slice import SESSIONS, Area, Entry, Page, Slice
from office.sessions.session.rehearsing import views

rehearsal = views.RehearsalPages()

SLICE = Slice(
    manual="rehearsal",
    pages=[
        Page("/office/rehearsal", OPERATORS, get=rehearsal.front, post=rehearsal.start),
        Page("/office/rehearsal/stop", OPERATORS, post=rehearsal.stop),
        Page("/office/rehearsal/progress", OPERATORS, get=rehearsal.progress),
        Page("/office/rehearsal/report", OPERATORS, get=rehearsal.report),
    ],
    entries=[
        Entry(
            Area.MEETINGS,
            "doors.rehearsal",
            "/office/rehearsal",
            shown=has_own_machine,
            parent=SESSIONS,
            action=True,
        )
    ],
)
