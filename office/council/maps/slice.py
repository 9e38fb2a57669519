"""Registers the page of the maps."""

from hub.meeting.people import Role
from office.council.maps import views
from office.council.maps.uploads import PATH, TAKE_IN
from office.kit.rights.groups import OFFICE
from office.kit.slice import Area, Entry, Page, Slice

INSTALLING = OFFICE | {Role.TECHNICIAN}

SLICE = Slice(
    pages=[
        Page(PATH, INSTALLING, get=views.index, post=views.remove),
        Page(views.UPLOAD, INSTALLING, post=views.upload),
    ],
    entries=[Entry(Area.SETTINGS, "maps.title", PATH, parent="/office/places")],
    jobs=[TAKE_IN],
    manual="feedback-setup",
)
