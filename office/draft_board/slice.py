"""Registers the board of drafts."""

from functools import partial

from hub.web.access import ANYBODY
from office.documents.access import REJECTED_FILES, WITHDRAWN_BUSINESS
from office.draft_board import appraisal, edit_views, hooks, notice, views
from office.draft_board.filing import UNPACK
from office.draft_board.follow import FOLLOW, WATCH
from office.draft_board.queries import ASSIGNED, CORRECTABLE
from office.kit.hooks import Section, Slot
from office.kit.roles import ORGANIZERS, ORGANIZERS_AND_CHAIR
from office.kit.slice import Area, Entry, Page, Period, Slice
from office.record.life.draft_items import KEY, WITHDRAWN_DRAFTS_PAPERS
from office.record.life.rules import DRAFTS
from office.tasks.doing.links import LINKS
from office.tasks.doing.pages import work_pages
from office.tasks.rejected_files import rejected_files

DRAFT_PAGE = f"{DRAFTS}/{{id}}"
REPORT, LINKED = "appraisals/{document}", f"{LINKS.keys.path}/{{key}}"

SLICE = Slice(
    pages=[
        Page(notice.BOARD, ORGANIZERS_AND_CHAIR, views.board),
        Page(f"{notice.BOARD}/take", ORGANIZERS, post=views.take, fields=1000),
        Page(f"{notice.BOARD}/assigned", ORGANIZERS, post=views.assign_on_paper),
        Page(DRAFTS, views.READ.allowed, views.list_all),
        Page(f"{DRAFTS}/new", ORGANIZERS, edit_views.edit, edit_views.edit),
        Page(DRAFT_PAGE, views.READ.allowed, views.show),
        Page(f"{DRAFT_PAGE}/edit", ORGANIZERS, edit_views.edit, edit_views.edit),
        *(
            Page(f"{DRAFT_PAGE}/{action}", ORGANIZERS, edit_views.act, edit_views.act)
            for action in edit_views.FORMS
        ),
        *views.FILES.pages(),
        *work_pages(f"/{REPORT}", appraisal.send_document),
        *LINKS.logged([Page(f"{LINKED}/{REPORT}", ANYBODY, appraisal.send_document, doors=())]),
    ],
    sections=[Section(Slot.WORK, "draft_board/appraisals.html", "reports", appraisal.load_section)],
    entries=[
        Entry(
            Area.MEETINGS,
            "draft_board.title",
            notice.BOARD,
            period=Period.BEFORE,
            order=1,
            keywords="draft_board.keywords",
        ),
        Entry(
            Area.MEETINGS,
            "draft_board.every",
            DRAFTS,
            order=4,
            keywords="draft_board.every_keywords",
        ),
    ],
    jobs=[FOLLOW, WATCH, UNPACK],
    hooks=[
        WITHDRAWN_BUSINESS.implement(WITHDRAWN_DRAFTS_PAPERS),
        REJECTED_FILES.implement(partial(rejected_files, KEY)),
    ],
    papers={notice.PAPER: notice.load_notice},
    manual="documents",
    checklist=hooks.checklist,
    agenda_start=hooks.agenda_start,
    assigned_items=ASSIGNED,
    correctable_subjects=CORRECTABLE,
    changed=hooks.changed,
    issued=hooks.issued,
    annulled=hooks.annulled,
    merged=hooks.merged,
    made_secret=hooks.made_secret,
)
