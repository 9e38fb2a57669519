"""Registers the archive."""

from office.kit.roles import HEARING
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.record.archive import pages
from office.record.archive.packing import DROP, PACK, forget
from office.record.archive.today import today

SLICE = Slice(
    pages=[
        Page(f"{SESSION}/archive", HEARING, get=pages.front, post=pages.make),
        Page(f"{SESSION}/archive/{{part}}", HEARING, get=pages.file),
    ],
    entries=[Entry(Area.ARCHIVE, "archive.title", f"{SESSION}/archive")],
    jobs=[*PACK.values(), DROP],
    today=today,
    made_secret=forget,
    manual="archive",
)
