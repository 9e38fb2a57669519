"""Registers the texts of speeches, and the job that writes them."""

from office.kit.roles import HEARING, RECORDING
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.record.transcripts import demo, finding, pages
from office.record.transcripts.erasing import OVERWRITE
from office.record.transcripts.writing import WRITE_DOWN

PATH = f"{SESSION}/transcripts"

SLICE = Slice(
    pages=[
        Page(PATH, HEARING, get=pages.every),
        Page(f"{PATH}/progress", HEARING, get=pages.progress),
        Page(f"{PATH}/{{speech}}", HEARING, get=pages.one),
        # An hour's report is larger than an ordinary form may be.
        Page(f"{PATH}/{{speech}}/save", RECORDING, post=pages.save, fields=4_000, file=True),
    ],
    entries=[Entry(Area.ARCHIVE, "transcripts.title", PATH)],
    jobs=[WRITE_DOWN, OVERWRITE, demo.MAKE_UP],
    search=[finding.SEARCH],
    today=finding.today,
    manual="transcripts",
    demo=demo.add_demo_texts,
)
