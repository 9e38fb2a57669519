"""Registers the import of a session."""

from office.kit.roles import SET_UP
from office.kit.slice import Area, Entry, Page, Slice
from office.session.importing import pages

imports = pages.ImportPages()

SLICE = Slice(
    manual="importing",
    pages=[
        Page("/office/import", SET_UP, get=pages.front, post=imports.hand_in, file=True),
        Page("/office/import/template", SET_UP, get=pages.template),
        Page("/office/import/{upload}", SET_UP, get=imports.preview),
        Page(
            "/office/import/{upload}/store",
            SET_UP,
            post=imports.send,
            fields=pages.FIELDS,
            file=True,
        ),
        Page("/office/sessions", SET_UP, post=pages.write_down),
    ],
    entries=[Entry(Area.PREPARE, "office.bring_in", "/office/import")],
)
