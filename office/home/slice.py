"""Registers a delegate's home page, and its to-dos for the tablet."""

from hub.web.access import SEAT_DOOR, InAnySession
from office.home import views
from office.kit.slice import Page, Slice
from office.members.views import DELEGATES, MY

SLICE = Slice(
    pages=[
        Page(MY, InAnySession(DELEGATES), views.index, doors=SEAT_DOOR),
        Page("/shelf/waiting", InAnySession(DELEGATES), views.waiting, doors=SEAT_DOOR),
    ],
    manual="my-work",
)
