"""Registers a delegate's home page, and its to-dos for the tablet."""

from hub.web.access import DEPUTIES, SEAT_DOOR, InAnySession, WithPin
from office.kit.slice import Page, Slice
from office.members.views import DELEGATES, MY
from office.my_work import views

SLICE = Slice(
    pages=[
        Page(MY, WithPin(DELEGATES | DEPUTIES), views.index, doors=SEAT_DOOR),
        Page("/shelf/waiting", InAnySession(DELEGATES), views.waiting, doors=SEAT_DOOR),
    ],
    manual="my-work",
)
