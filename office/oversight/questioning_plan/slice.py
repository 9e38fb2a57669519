"""Registers the timetable of a session's questioning, its papers and its resolution."""

from functools import partial

from office.casework.tasks.rejected_files import rejected_files
from office.casework.tasks.requests import PREFIX
from office.casework.tasks.source_readers import SOURCE_READERS, SourceReaders
from office.kit.changes import CHANGED
from office.kit.hooks import SECTIONS, Section, Slot
from office.kit.rights import Policy
from office.kit.roles import QUESTION_TIME_ROLES, RECORD_KEEPERS
from office.kit.slice import SESSION, Page, Slice
from office.oversight.questioning_plan import papers, requests, secrecy, views
from office.papers.paperwork.drafts import DRAFT_LOADERS
from office.sessions.documents.access import REJECTED_FILES
from office.sessions.documents.hooks import MADE_SECRET

PATH = f"{SESSION}/questioning"
_READERS = SourceReaders(f"{PREFIX}topics:", Policy(all=QUESTION_TIME_ROLES))

SLICE = Slice(
    pages=[
        Page(f"{PATH}/plan/{{act}}", RECORD_KEEPERS, post=views.act),
        Page(f"{PATH}/resolution", QUESTION_TIME_ROLES, views.resolution_page),
        Page(f"{PATH}/resolution/assessment", RECORD_KEEPERS, post=views.save_assessment),
        Page(f"{PATH}/resolution/file", RECORD_KEEPERS, post=views.file_draft),
    ],
    jobs=[requests.FOLLOW, secrecy.ERASE],
    today=views.today,
    manual="questioning",
    hooks=[
        SECTIONS.implement(
            [Section(Slot.QUESTIONING, "questioning_plan/parts.html", "part", views.section)]
        ),
        DRAFT_LOADERS.implement(papers.LOADERS),
        CHANGED.implement(requests.file_reports),
        MADE_SECRET.implement(secrecy.made_secret),
        REJECTED_FILES.implement(partial(rejected_files, requests.REPORTS)),
        SOURCE_READERS.implement(lambda: _READERS),
    ],
)
