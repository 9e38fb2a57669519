"""Registers the list of sessions and the overview of one."""

from office.kit.roles import OFFICE
from office.kit.search.sources import ListSearch
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.sessions.session.start import search, today, views

SLICE = Slice(
    manual="preparing",
    pages=[
        Page("/office/prepare", OFFICE, get=views.index),
        Page(SESSION, OFFICE, get=views.session),
    ],
    entries=[
        Entry(
            Area.MEETINGS,
            "doors.sessions_office",
            "/office/prepare",
            order=1,
            keywords="start.keywords",
        ),
        Entry(
            Area.MEETINGS,
            "office.way_overview",
            SESSION,
            action=True,
            keywords="start.overview_keywords",
        ),
    ],
    search=[
        ListSearch("start.session", search.sessions),
        ListSearch("start.item", search.items),
        ListSearch("start.meeting", search.meetings),
    ],
    today=today.today,
)
