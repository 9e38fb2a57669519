"""Registers the delegates' first page and the list of their addresses."""

from hub.web.pages import SEAT_DOOR
from office.delegates import addresses, pages
from office.delegates.pages import DELEGATES, MY
from office.kit.roles import SET_UP
from office.kit.slice import SESSION, Page, Slice

SLICE = Slice(
    pages=[
        Page(MY, DELEGATES, get=pages.front, doors=SEAT_DOOR),
        Page("/shelf/waiting", DELEGATES, get=pages.waiting, doors=SEAT_DOOR),
        Page(f"{SESSION}/addresses", SET_UP, addresses.front, addresses.save, fields=2000),
    ],
    manual="convening",
)
