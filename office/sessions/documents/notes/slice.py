"""Registers the two routes of a person's notes. Neither can be asked for another person's."""

from hub.web.access import SEAT_DOOR
from office.kit.slice import Page, Slice
from office.sessions.documents.access import READERS
from office.sessions.documents.notes.exports import export
from office.sessions.documents.notes.sync import sync

SLICE = Slice(
    pages=[
        Page("/shelf/notes", READERS, post=sync, doors=SEAT_DOOR),
        Page("/shelf/notes/export", READERS, get=export, doors=SEAT_DOOR),
    ]
)
