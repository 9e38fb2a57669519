"""Registers the wall for leaders and staff, and for the displays that are allowed it."""

from functools import partial

from msgspec.structs import replace

from hub.auth.service import Door
from hub.meeting.people import Role
from hub.web.access import STAFF_DOOR, Allowed
from office.kit.hooks import SECTIONS, Section, Slot
from office.kit.live.sockets import changes_page
from office.kit.roles import TECHNICAL
from office.kit.slice import Area, Entry, Page, Slice
from office.oversight.centre.permissions import READ
from office.oversight.centre.wall import displays, views


def _wall(path: str, allowed: Allowed, doors: tuple[Door, ...]) -> list[Page]:
    """Return the wall's pages under one path: the figures, a list, and the socket of changes."""
    changes = changes_page(f"{path}/changes", allowed, tables="")
    assert changes.socket
    return [
        Page(path, allowed, get=views.wall, doors=doors),
        Page(f"{path}/list", allowed, get=views.cases, doors=doors),
        replace(changes, socket=partial(views.listen, changes.socket), doors=doors),
    ]


SLICE = Slice(
    pages=[
        *_wall(views.FOR_PEOPLE, READ.allowed, STAFF_DOOR),
        *_wall(displays.ON_DISPLAY, frozenset({Role.DISPLAY}), (Door.WALL, Door.DESK)),
        Page(displays.PATH, TECHNICAL, post=displays.choose),
    ],
    entries=[
        Entry(Area.REPORTS, "wall.title", views.FOR_PEOPLE, parent="/office/centre", action=True),
    ],
    hooks=[
        SECTIONS.implement(
            [Section(Slot.DISPLAYS, "wall/displays.html", "permission", displays.section)]
        )
    ],
    manual="centre",
)
