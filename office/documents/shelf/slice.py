"""Registers the addresses that tablets and desks read documents from."""

from hub.web.pages import SEAT_DOOR
from office.documents.access import READERS
from office.documents.shelf import pages
from office.kit.slice import Page, Slice

VERSION = "/shelf/versions/{version}"
PAGE = VERSION + "/pages/{page}"

SLICE = Slice(
    pages=[
        Page("/shelf", READERS, get=pages.shelf, doors=SEAT_DOOR),
        Page(VERSION, READERS, get=pages.version, doors=SEAT_DOOR),
        Page(f"{VERSION}/pdf", READERS, get=pages.pdf, doors=SEAT_DOOR),
        Page(f"{VERSION}/opened", READERS, post=pages.opened, doors=SEAT_DOOR),
        Page(PAGE, READERS, get=pages.picture, doors=SEAT_DOOR),
        Page(f"{PAGE}/thumbnail", READERS, get=pages.thumbnail, doors=SEAT_DOOR),
        Page(PAGE + "/tiles/{tile}", READERS, get=pages.tile, doors=SEAT_DOOR),
        Page(f"{PAGE}/words", READERS, get=pages.words, doors=SEAT_DOOR),
    ]
)
