"""Registers the figures of petitions and the report to the session."""

from office.kit.slice import Area, Entry, Page, Slice
from office.petitions.permissions import KEEP, READ
from office.petitions.report import submission, views
from office.petitions.report.views import PATH

SHORTCUT = f"{PATH}s"  # an address can stand in one area only

SLICE = Slice(
    pages=[
        Page(SHORTCUT, READ.allowed, get=lambda request: request.redirect(PATH)),
        Page(PATH, READ.allowed, get=views.page),
        Page(f"{PATH}/file", READ.allowed, get=views.as_file),
        Page(f"{PATH}/wording", KEEP.allowed, get=submission.reword, post=submission.reword),
        Page(f"{PATH}/submit", KEEP.allowed, get=submission.index, post=submission.approve),
    ],
    entries=[
        Entry(Area.REPORTS, "menu.petition_report", SHORTCUT, order=3, tab="report.entry"),
        Entry(Area.REPORTS, "report.title", PATH, parent="/office/petitions/reports"),
    ],
    jobs=[submission.SUBMIT],
    manual="petition-report",
)
