"""Registers the addresses that presenters and hall displays use."""

from hub.meeting.people import Role
from hub.meeting.sitting.presenting import PRESENTERS
from hub.web.pages import ANY_DOOR, SEAT_DOOR
from office.documents.presenting import pages
from office.kit.slice import Page, Slice

# A technician sees the wall in the desk's preview.
WATCHERS = PRESENTERS | {Role.PRESIDIUM, Role.DISPLAY, Role.TECHNICIAN}
PAGE = "/shelf/presented/{version}/{page}"

SLICE = Slice(
    pages=[
        Page("/shelf/presentable", PRESENTERS, get=pages.presentable, doors=SEAT_DOOR),
        Page("/shelf/presentable/{version}", PRESENTERS, post=pages.present, doors=SEAT_DOOR),
        Page(PAGE, WATCHERS, get=pages.picture, doors=ANY_DOOR),
        Page(f"{PAGE}/words", WATCHERS, get=pages.words, doors=ANY_DOOR),
    ]
)
