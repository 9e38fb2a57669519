"""Registers the addresses that tablets and desks read documents from."""

from msgspec.structs import replace

from hub.web.access import SEAT_DOOR
from office.kit.live.sockets import changes_page
from office.kit.slice import Page, Slice
from office.sessions.documents.access import READERS
from office.sessions.documents.shelf import views
from office.sessions.documents.shelf.lists import count_published

VERSION = "/shelf/versions/{version}"
PAGE = VERSION + "/pages/{page}"
# Every tablet listens, so an upload that is not issued yet must not wake them.
CHANGES = changes_page(
    "/shelf/changes",
    READERS,
    ("document_paper_item", "brief_", "proceedings_target"),
    read_state=count_published,
    scale=5,
)

SLICE = Slice(
    pages=[
        Page("/shelf", READERS, get=views.shelf, doors=SEAT_DOOR),
        replace(CHANGES, doors=SEAT_DOOR),
        Page(VERSION, READERS, get=views.version, doors=SEAT_DOOR),
        Page(f"{VERSION}/changes", READERS, get=views.changes, doors=SEAT_DOOR),
        Page(f"{VERSION}/pdf", READERS, get=views.pdf, doors=SEAT_DOOR),
        Page(f"{VERSION}/opened", READERS, post=views.opened, doors=SEAT_DOOR),
        Page(PAGE, READERS, get=views.picture, doors=SEAT_DOOR),
        Page(f"{PAGE}/thumbnail", READERS, get=views.thumbnail, doors=SEAT_DOOR),
        Page(PAGE + "/tiles/{tile}", READERS, get=views.tile, doors=SEAT_DOOR),
        Page(f"{PAGE}/words", READERS, get=views.words, doors=SEAT_DOOR),
    ]
)
