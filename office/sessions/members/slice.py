"""Registers the list of the delegates' addresses."""

from office.kit.roles import ORGANIZERS
from office.kit.slice import SESSION, Page, Slice
from office.sessions.members import addresses

SLICE = Slice(
    pages=[
        Page(
            f"{SESSION}/addresses", ORGANIZERS, addresses.from_session, addresses.save, fields=2000
        ),
        Page(addresses.PATH, ORGANIZERS, addresses.index, addresses.save, fields=2000),
    ],
    manual="convening",
)
