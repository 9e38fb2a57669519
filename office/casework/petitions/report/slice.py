"""Registers the figures of petitions and the report to the session."""

from office.casework.petitions.permissions import KEEP, READ
from office.casework.petitions.report import jobs, paper, views
from office.casework.petitions.report.editions import PATH
from office.casework.petitions.rules import REPORT_PAPER
from office.kit.slice import Area, Entry, Page, Slice
from office.papers.paperwork.drafts import DRAFT_LOADERS

OFFICE = KEEP.allowed

SLICE = Slice(
    pages=[
        Page(PATH, READ.allowed, get=views.page),
        Page(f"{PATH}/file", READ.allowed, get=views.as_file),
        # Stored outcomes of jobs, and their notices, link to this address.
        Page(f"{PATH}/submit", OFFICE, get=views.redirect_to_paper),
    ],
    entries=[Entry(Area.REPORTS, "report.entry", PATH, order=3, keywords="report.title")],
    jobs=[jobs.SUBMIT],
    manual="petition-report",
    hooks=[DRAFT_LOADERS.implement({REPORT_PAPER: paper.load_draft})],
)
