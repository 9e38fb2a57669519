"""Registers the recordings."""

from office.kit.roles import HEARING, RECORDING
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.session.recordings import pages

SLICE = Slice(
    pages=[
        Page(f"{SESSION}/recordings", HEARING, get=pages.front),
        Page(f"{SESSION}/recordings/{{sitting}}", HEARING, get=pages.one),
        Page(f"{SESSION}/recordings/{{sitting}}/progress", HEARING, get=pages.how_far),
        Page(f"{SESSION}/recordings/{{sitting}}/make", RECORDING, post=pages.make),
        Page(f"{SESSION}/recordings/{{sitting}}/{{file}}", HEARING, get=pages.file),
    ],
    entries=[Entry(Area.ARCHIVE, "office.way_recordings", f"{SESSION}/recordings")],
)
