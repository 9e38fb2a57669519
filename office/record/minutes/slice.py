"""Registers the minutes: the open part, the part of closed sittings, and the office's wording."""

from office.kit.roles import HEARING, RECORDING
from office.kit.slice import Area, Entry, Page, Slice
from office.record.minutes import carrying, demo, pages, submitting, word_pages, wording
from office.record.minutes.secrecy import forget
from office.record.minutes.today import today
from office.record.minutes.visiting import BEHIND_DOORS, CLOSED, OPEN, SECRETARY

FIELDS = word_pages.MOST_CHANGES + 10

SLICE = Slice(
    pages=[
        *(
            page
            for path, readers, writers in (
                (OPEN, HEARING, RECORDING),
                (CLOSED, BEHIND_DOORS, SECRETARY),
            )
            for page in (
                # A long speech is more than a plain form may hold.
                Page(path, readers, pages.front, pages.save, file=True),
                Page(f"{path}/progress", readers, pages.progress),
                Page(f"{path}/file", readers, word_pages.as_file),
                Page(f"{path}/word", writers, word_pages.front, word_pages.take, FIELDS, file=True),
            )
        ),
        Page(f"{OPEN}/clip/{{speech}}", HEARING, pages.clip),
        Page(f"{OPEN}/submit", RECORDING, submitting.front, submitting.approve),
        Page(f"{OPEN}/carry", RECORDING, post=carrying.carry),
        Page(wording.PATH, RECORDING, wording.front, wording.save),
    ],
    entries=[Entry(Area.MINUTES, "minutes.title", OPEN, also=wording.PATH)],
    jobs=[submitting.SUBMIT, demo.EDIT],
    today=today,
    made_secret=forget,
    manual="minutes",
    demo=demo.add_demo_edits,
)
