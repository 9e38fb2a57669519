"""Registers the trial of an outcome."""

from office.kit.roles import TRYING
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.session.what_if import pages

SLICE = Slice(
    pages=[
        Page("/office/what-if", TRYING, get=pages.by_law),
        Page(f"{SESSION}/what-if", TRYING, get=pages.front),
    ],
    entries=[Entry(Area.PREPARE, "office.way_what_if", f"{SESSION}/what-if")],
)
