"""Registers the table of time limits and the calendar."""

from office.deadlines import editing, limits, year
from office.deadlines.editing import CALENDAR_PATH, LIMITS_PATH
from office.kit.slice import Area, Entry, Page, Slice
from office.petitions.rights import KEEP

KEEPERS = KEEP.allowed

SLICE = Slice(
    pages=[
        Page(LIMITS_PATH, KEEPERS, limits.front),
        Page(f"{LIMITS_PATH}/new", KEEPERS, limits.add, limits.add),
        Page(f"{LIMITS_PATH}/undo", KEEPERS, post=editing.undo),
        Page(CALENDAR_PATH, KEEPERS, year.front),
        Page(f"{CALENDAR_PATH}/new", KEEPERS, year.add, year.add),
        Page(f"{CALENDAR_PATH}/drop", KEEPERS, post=year.drop),
    ],
    entries=[
        Entry(Area.SETTINGS, "deadlines.title", LIMITS_PATH),
        Entry(Area.SETTINGS, "deadlines.calendar", CALENDAR_PATH),
    ],
    manual="deadlines",
)
