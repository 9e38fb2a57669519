"""Registers the annexes and the extracts."""

from office.kit.roles import HEARING
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.record.annexes import filing, pages

PATH = f"{SESSION}/annexes"

SLICE = Slice(
    pages=[
        Page(PATH, HEARING, get=pages.front),
        Page(f"{PATH}/files/{{file}}", HEARING, get=pages.file),
        Page(f"{PATH}/pictures/{{file}}", HEARING, get=pages.picture),
        Page(f"{PATH}/extracts/{{file}}", HEARING, get=pages.extract),
    ],
    entries=[Entry(Area.MINUTES, "annexes.title", PATH)],
    jobs=[filing.FILE_EXTRACTS],
    manual="annexes",
    issued=filing.on_issue,
)
