"""Registers the form of the next session."""

from office.kit.roles import ORGANIZERS
from office.kit.slice import SESSIONS, Area, Entry, Page, Slice
from office.planning.next_session import first_session, views

SLICE = Slice(
    # A long programme is more than a plain form may hold.
    pages=[Page(views.PATH, ORGANIZERS, views.index, views.create, file=True)],
    entries=[
        Entry(
            Area.MEETINGS,
            "start.next_session",
            views.PATH,
            parent=SESSIONS,
            action=True,
            keywords="next_session.keywords",
        )
    ],
    today=first_session.today,
    manual="preparing",
)
