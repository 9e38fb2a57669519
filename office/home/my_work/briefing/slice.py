"""Registers the briefing on a delegate's constituency, and that for one meeting with voters."""

from hub.web.access import SEAT_DOOR
from office.casework.petitions.meetings.store import OWN
from office.home.my_work.briefing import views
from office.kit.roles import DELEGATES
from office.kit.slice import Page, Slice

SLICE = Slice(
    pages=[
        Page(OWN, DELEGATES, views.briefing, doors=SEAT_DOOR),
        Page(f"{OWN}/{{id}}", DELEGATES, views.briefing, doors=SEAT_DOOR),
    ],
    manual="my-work",
)
