"""Registers the two routes of a person's notes. Neither can be asked for another person's."""

from hub.web.access import SEAT_DOOR
from office.documents.access import READERS
from office.documents.notes.exports import export
from office.documents.notes.sync import sync
from office.kit.slice import Page, Slice

SLICE = Slice(
    pages=[
        Page("/shelf/notes", READERS, post=sync, doors=SEAT_DOOR),
        Page("/shelf/notes/export", READERS, get=export, doors=SEAT_DOOR),
    ]
)
