"""Registers a session's settings and voting rules."""

from office.kit.roles import LOOKING, SETTLING
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.session.settings import pages

SLICE = Slice(
    manual="preparing",
    pages=[
        Page(f"{SESSION}/settings", LOOKING, get=pages.front),
        Page(f"{SESSION}/settings/change", SETTLING, post=pages.change, fields=pages.FIELDS),
        Page(f"{SESSION}/settings/cite", SETTLING, post=pages.cite),
        Page(f"{SESSION}/rules", SETTLING, post=pages.add_rule),
        Page(f"{SESSION}/rules/drop", SETTLING, post=pages.drop_rule),
    ],
    entries=[Entry(Area.PREPARE, "office.way_settings", f"{SESSION}/settings")],
)
