"""Registers the figures of petitions and the report to the session."""

from office.kit.shortcuts import redirect_to
from office.kit.slice import Area, Entry, Page, Slice
from office.petitions.permissions import KEEP, READ
from office.petitions.report import submission, views
from office.petitions.report.views import PATH

SLICE = Slice(
    pages=[
        Page(f"{PATH}s", READ.allowed, get=redirect_to(PATH)),
        Page(PATH, READ.allowed, get=views.page),
        Page(f"{PATH}/file", READ.allowed, get=views.as_file),
        Page(f"{PATH}/wording", KEEP.allowed, get=submission.reword, post=submission.reword),
        Page(f"{PATH}/submit", KEEP.allowed, get=submission.index, post=submission.approve),
    ],
    entries=[Entry(Area.REPORTS, "report.entry", PATH, order=3, keywords="report.title")],
    jobs=[submission.SUBMIT],
    manual="petition-report",
    paper_page=submission.paper_page,
)
