"""Registers the addresses that presenters and hall displays use."""

from hub.meeting.people import Role
from hub.meeting.sitting.presentations import PRESENTERS
from hub.web.access import ANY_DOOR, SEAT_DOOR, InAnySession
from office.kit.slice import Page, Slice
from office.sessions.documents.presenting import views

# A technician sees the wall in the desk's preview.
WATCHERS = InAnySession(PRESENTERS | {Role.PRESIDIUM, Role.DISPLAY, Role.TECHNICIAN})
PAGE = "/shelf/presented/{version}/{page}"

SLICE = Slice(
    pages=[
        Page(
            "/shelf/presentable", InAnySession(PRESENTERS), get=views.presentable, doors=SEAT_DOOR
        ),
        Page(
            "/shelf/presentable/{version}",
            InAnySession(PRESENTERS),
            post=views.present,
            doors=SEAT_DOOR,
        ),
        Page(PAGE, WATCHERS, get=views.picture, doors=ANY_DOOR),
        Page(f"{PAGE}/words", WATCHERS, get=views.words, doors=ANY_DOOR),
    ]
)
