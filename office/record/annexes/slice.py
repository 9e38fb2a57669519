"""Registers the annexes and the extracts."""

from office.kit.roles import HEARING
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.record.annexes import certifying, filing, pages

PATH = f"{SESSION}/annexes"

SLICE = Slice(
    pages=[
        Page(PATH, HEARING, pages.front, pages.certify, fields=500),
        Page(f"{PATH}/files/{{file}}", HEARING, get=pages.file),
        Page(f"{PATH}/pictures/{{file}}", HEARING, get=pages.picture),
        Page(f"{PATH}/extracts/{{file}}", HEARING, get=pages.extract),
    ],
    entries=[Entry(Area.MINUTES, "annexes.title", PATH)],
    jobs=[certifying.SUBMIT, filing.FILE_EXTRACTS],
    manual="annexes",
    made_secret=certifying.forget,
    issued=filing.on_issue,
)
