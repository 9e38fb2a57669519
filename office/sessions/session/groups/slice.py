"""Registers the discussion groups."""

from office.kit.roles import ORGANIZERS
from office.kit.slice import SESSION, Area, Entry, Page, Period, Slice
from office.sessions.session.groups import views

SLICE = Slice(
    manual="groups",
    pages=[
        Page(f"{SESSION}/groups", ORGANIZERS, get=views.index, post=views.make),
        Page(f"{SESSION}/groups/share", ORGANIZERS, post=views.share, fields=views.FIELDS),
        Page(f"{SESSION}/groups/{{room}}", ORGANIZERS, post=views.change),
        Page(f"{SESSION}/groups/{{room}}/give-up", ORGANIZERS, post=views.give_up),
    ],
    entries=[
        Entry(
            Area.MEETINGS, "office.way_groups", f"{SESSION}/groups", period=Period.BEFORE, order=7
        )
    ],
)
