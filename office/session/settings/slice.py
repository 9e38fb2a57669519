"""Registers a session's settings and voting rules."""

from office.kit.roles import OFFICE_AND_CHAIR, ORGANIZERS_AND_CHAIR
from office.kit.slice import SESSION, Area, Entry, Page, Period, Slice
from office.session.settings import views

SLICE = Slice(
    manual="preparing",
    pages=[
        Page(f"{SESSION}/settings", OFFICE_AND_CHAIR, get=views.index),
        Page(
            f"{SESSION}/settings/change",
            ORGANIZERS_AND_CHAIR,
            post=views.change,
            fields=views.FIELDS,
        ),
        Page(f"{SESSION}/settings/cite", ORGANIZERS_AND_CHAIR, post=views.cite),
        Page(f"{SESSION}/rules", ORGANIZERS_AND_CHAIR, post=views.add_rule),
        Page(f"{SESSION}/rules/drop", ORGANIZERS_AND_CHAIR, post=views.drop_rule),
    ],
    entries=[
        Entry(
            Area.MEETINGS,
            "office.way_settings",
            f"{SESSION}/settings",
            period=Period.BEFORE,
            order=8,
        )
    ],
)
