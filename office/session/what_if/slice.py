"""Registers the trial of an outcome."""

from office.kit.roles import OFFICE_AND_DESK
from office.kit.slice import SESSION, Area, Entry, Page, Period, Slice
from office.session.what_if import views

SLICE = Slice(
    pages=[
        Page("/office/what-if", OFFICE_AND_DESK, get=views.by_law),
        Page(f"{SESSION}/what-if", OFFICE_AND_DESK, get=views.index),
    ],
    entries=[
        Entry(
            Area.MEETINGS, "office.way_what_if", f"{SESSION}/what-if", period=Period.BEFORE, order=9
        )
    ],
)
