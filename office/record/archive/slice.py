"""Registers the archive."""

from office.kit.roles import RECORD_READERS
from office.kit.slice import SESSION, Area, Entry, Page, Period, Slice
from office.record.archive import views
from office.record.archive.checklist import checklist
from office.record.archive.jobs import DROP, PACK, forget
from office.record.archive.today import today

SLICE = Slice(
    pages=[
        Page(f"{SESSION}/archive", RECORD_READERS, get=views.index, post=views.make),
        Page(f"{SESSION}/archive/{{part}}", RECORD_READERS, get=views.file),
    ],
    entries=[
        Entry(
            Area.MEETINGS,
            "archive.title",
            f"{SESSION}/archive",
            after_opening=True,
            period=Period.AFTER,
            order=20,
        )
    ],
    jobs=[*PACK.values(), DROP],
    today=today,
    made_secret=forget,
    checklist=checklist,
    manual="archive",
)
