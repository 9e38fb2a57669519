"""Registers a session's people and their cards."""

from office.kit.roles import CARD_ISSUERS, ORGANIZERS
from office.kit.search.sources import ListSearch
from office.kit.shortcuts import redirect_to
from office.kit.slice import SESSION, Area, Entry, Page, Period, Slice
from office.sessions.session.people import card_views, remote_rooms, search, views

SLICE = Slice(
    manual="preparing",
    pages=[
        Page(f"{SESSION}/people", ORGANIZERS, get=views.people, post=views.add),
        Page(f"{SESSION}/people/{{person}}", ORGANIZERS, get=views.detail, post=views.change),
        Page(f"{SESSION}/people/{{person}}/mandate", ORGANIZERS, post=views.end_mandate),
        Page(f"{SESSION}/people/{{person}}/chair", ORGANIZERS, post=views.appoint_chair),
        Page(f"{SESSION}/remote-rooms", ORGANIZERS, remote_rooms.index, remote_rooms.change),
        Page(f"{SESSION}/clerks", CARD_ISSUERS, post=views.add_clerk),
        # The protocol guide names this address.
        Page(f"{SESSION}/cards", CARD_ISSUERS, get=redirect_to(f"{SESSION}/people")),
        Page(
            f"{SESSION}/cards/issue", CARD_ISSUERS, post=card_views.issue, fields=card_views.FIELDS
        ),
    ],
    entries=[
        Entry(
            Area.MEETINGS, "office.way_people", f"{SESSION}/people", period=Period.BEFORE, order=4
        ),
        Entry(
            Area.MEETINGS,
            "office.way_cards",
            f"{SESSION}/cards",
            action=True,
            keywords="office.print_cards",
        ),
        Entry(Area.MEETINGS, "office.add_remote_room", f"{SESSION}/remote-rooms", action=True),
    ],
    search=[ListSearch("search.person", search.people)],
)
