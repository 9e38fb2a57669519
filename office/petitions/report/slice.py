"""Registers the figures of petitions and the report to the session."""

from office.kit.slice import Area, Entry, Page, Slice
from office.petitions.report import pages, submitting
from office.petitions.report.pages import PATH
from office.petitions.rights import KEEP, READ

SHORTCUT = f"{PATH}s"  # an address can stand in one area only

SLICE = Slice(
    pages=[
        Page(SHORTCUT, READ.allowed, get=lambda ask: ask.go(PATH)),
        Page(PATH, READ.allowed, get=pages.page),
        Page(f"{PATH}/file", READ.allowed, get=pages.as_file),
        Page(f"{PATH}/wording", KEEP.allowed, get=submitting.reword, post=submitting.reword),
        Page(f"{PATH}/submit", KEEP.allowed, get=submitting.front, post=submitting.approve),
    ],
    entries=[
        Entry(Area.PETITIONS, "report.entry", SHORTCUT),
        Entry(Area.REPORTS, "report.title", PATH),
    ],
    jobs=[submitting.SUBMIT],
    manual="petition-report",
)
