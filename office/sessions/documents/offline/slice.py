"""Registers the addresses that a tablet makes its copies from."""

from hub.web.access import SEAT_DOOR
from office.kit.slice import Page, Slice
from office.sessions.documents.access import READERS
from office.sessions.documents.offline.views import lease, pack

SLICE = Slice(
    pages=[
        Page("/shelf/lease", READERS, get=lease, doors=SEAT_DOOR),
        Page("/shelf/versions/{version}/packs/{page}", READERS, get=pack, doors=SEAT_DOOR),
    ]
)
