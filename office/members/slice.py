"""Registers the delegates' first page and the list of their addresses."""

from hub.web.pages import SEAT_DOOR
from office.kit.roles import SET_UP
from office.kit.slice import SESSION, Page, Slice
from office.members import addresses, pages
from office.members.pages import DELEGATES, MY

SLICE = Slice(
    pages=[
        Page(MY, DELEGATES, get=pages.front, doors=SEAT_DOOR),
        Page("/shelf/waiting", DELEGATES, get=pages.waiting, doors=SEAT_DOOR),
        Page(f"{SESSION}/addresses", SET_UP, addresses.front, addresses.save, fields=2000),
    ],
    manual="convening",
)
