"""Registers the page of the maps."""

from hub.meeting.people import Role
from office.kit.slice import Area, Entry, Page, Slice
from office.maps import pages
from office.maps.demo import MAKE_UP, add_demo_map
from office.maps.keeping import PATH, TAKE_IN
from office.petitions.rights import OFFICE

INSTALLING = OFFICE | {Role.TECHNICIAN}

SLICE = Slice(
    pages=[
        Page(PATH, INSTALLING, get=pages.front, post=pages.remove),
        Page(pages.UPLOAD, INSTALLING, post=pages.upload),
    ],
    entries=[Entry(Area.SETTINGS, "maps.title", PATH)],
    jobs=[TAKE_IN, MAKE_UP],
    manual="maps",
    demo=add_demo_map,
)
