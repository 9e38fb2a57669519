"""Registers the pages on which delegates comment and the office collects."""

from hub.web.access import SEAT_DOOR
from office.kit.roles import DELEGATES, ORGANIZERS
from office.kit.slice import MY, SESSION, Area, Entry, Page, Period, Slice
from office.planning.convening.comments import delegate_views, views

COLLECTED = f"{SESSION}/comments"
OWN = f"{MY}/comments/{{session}}"

SLICE = Slice(
    pages=[
        Page(COLLECTED, ORGANIZERS, get=views.index, post=views.mark_read),
        Page(f"{COLLECTED}/file", ORGANIZERS, get=views.export),
        Page(OWN, DELEGATES, get=delegate_views.index, doors=SEAT_DOOR),
        Page(
            f"{OWN}/write",
            DELEGATES,
            get=delegate_views.edit,
            post=delegate_views.save,
            doors=SEAT_DOOR,
        ),
    ],
    entries=[
        Entry(
            Area.MEETINGS,
            "comments.title",
            COLLECTED,
            count=views.unread,
            period=Period.BEFORE,
            order=3,
        )
    ],
    today=views.today,
    manual="convening",
)
