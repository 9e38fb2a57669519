"""Registers the import of a session."""

from office.kit.roles import ORGANIZERS
from office.kit.slice import SESSIONS, Area, Entry, Page, Slice
from office.sessions.session.importing import views

imports = views.ImportPages()

SLICE = Slice(
    manual="importing",
    pages=[
        Page("/office/import", ORGANIZERS, get=views.index, post=imports.hand_in, file=True),
        Page("/office/import/template", ORGANIZERS, get=views.template),
        Page("/office/import/{upload}", ORGANIZERS, get=imports.preview),
        Page(
            "/office/import/{upload}/store",
            ORGANIZERS,
            post=imports.send,
            fields=views.FIELDS,
            file=True,
        ),
        Page("/office/sessions", ORGANIZERS, post=views.write_down),
    ],
    entries=[
        Entry(Area.MEETINGS, "office.bring_in", "/office/import", parent=SESSIONS, action=True)
    ],
)
