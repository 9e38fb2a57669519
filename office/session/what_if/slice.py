"""Registers the vote calculator's addresses."""

from office.kit.roles import OFFICE_AND_DESK
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.session.what_if import views

SLICE = Slice(
    pages=[
        Page("/office/what-if", OFFICE_AND_DESK, get=views.for_next_session),
        Page(f"{SESSION}/what-if", OFFICE_AND_DESK, get=views.for_session),
    ],
    entries=[
        Entry(
            Area.SETTINGS,
            "settings.votes",
            "/office/what-if",
            action=True,
            keywords="settings.votes_keywords",
        )
    ],
)
