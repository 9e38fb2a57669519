"""Registers the figures of petitions and the report to the session."""

from office.kit.shortcuts import redirect_to
from office.kit.slice import Area, Entry, Page, Slice
from office.paperwork.moved import moved
from office.petitions.permissions import KEEP, READ
from office.petitions.report import paper, released, views
from office.petitions.report.editions import PATH
from office.petitions.report.released import current_subject, last_subject, save_passages
from office.petitions.rules import REPORT_PAPER

OFFICE = KEEP.allowed

SLICE = Slice(
    pages=[
        Page(f"{PATH}s", READ.allowed, get=redirect_to(PATH)),
        Page(PATH, READ.allowed, get=views.page),
        Page(f"{PATH}/file", READ.allowed, get=views.as_file),
        Page(f"{PATH}/wording", OFFICE, moved("text", current_subject), save_passages),
        Page(f"{PATH}/submit", OFFICE, moved("", last_subject), moved("submit", current_subject)),
    ],
    entries=[Entry(Area.REPORTS, "report.entry", PATH, order=3, keywords="report.title")],
    jobs=[released.SUBMIT],
    manual="petition-report",
    papers={REPORT_PAPER: paper.load_draft},
)
