"""Registers the discussion groups."""

from office.kit.roles import SET_UP
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.session.groups import pages

SLICE = Slice(
    manual="groups",
    pages=[
        Page(f"{SESSION}/groups", SET_UP, get=pages.front, post=pages.make),
        Page(f"{SESSION}/groups/share", SET_UP, post=pages.share, fields=pages.FIELDS),
        Page(f"{SESSION}/groups/{{room}}", SET_UP, post=pages.change),
        Page(f"{SESSION}/groups/{{room}}/give-up", SET_UP, post=pages.give_up),
    ],
    entries=[Entry(Area.PREPARE, "office.way_groups", f"{SESSION}/groups")],
)
