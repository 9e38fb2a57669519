"""Registers the board of drafts."""

from functools import partial

from hub.web.access import ANYBODY
from office.casework.tasks.doing.links import LINKS
from office.casework.tasks.doing.pages import work_pages
from office.casework.tasks.rejected_files import rejected_files
from office.casework.tasks.store import CORRECTABLE_SUBJECTS
from office.decisions.record.life.draft_items import KEY, WITHDRAWN_DRAFTS_PAPERS
from office.decisions.record.life.rules import DRAFTS
from office.kit.changes import CHANGED
from office.kit.hooks import SECTIONS, Section, Slot
from office.kit.roles import ORGANIZERS, ORGANIZERS_AND_CHAIR
from office.kit.slice import Area, Entry, Page, Period, Slice
from office.kit.unit_merge import UNIT_MERGED
from office.oversight.draft_board import appraisal, edit_views, hooks, notice, views
from office.oversight.draft_board.filing import UNPACK
from office.oversight.draft_board.follow import FOLLOW, WATCH
from office.oversight.draft_board.queries import ASSIGNED, CORRECTABLE
from office.papers.outgoing.hooks import PAPER_ANNULLED, PAPER_ISSUED
from office.papers.paperwork.drafts import DRAFT_LOADERS
from office.planning.invitations.queries import AGENDA_START
from office.sessions.documents.access import REJECTED_FILES, WITHDRAWN_BUSINESS
from office.sessions.documents.hooks import ASSIGNED_ITEMS, MADE_SECRET
from office.sessions.session.start.hooks import CHECKLIST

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
    manual="documents",
    hooks=[
        SECTIONS.implement(
            [Section(Slot.WORK, "draft_board/appraisals.html", "reports", appraisal.load_section)]
        ),
        DRAFT_LOADERS.implement({notice.PAPER: notice.load_notice}),
        CHECKLIST.implement(hooks.checklist),
        AGENDA_START.implement(hooks.agenda_start),
        ASSIGNED_ITEMS.implement(ASSIGNED),
        CORRECTABLE_SUBJECTS.implement(CORRECTABLE),
        CHANGED.implement(hooks.changed),
        PAPER_ISSUED.implement(hooks.issued),
        PAPER_ANNULLED.implement(hooks.annulled),
        UNIT_MERGED.implement(hooks.merged),
        MADE_SECRET.implement(hooks.made_secret),
        WITHDRAWN_BUSINESS.implement(WITHDRAWN_DRAFTS_PAPERS),
        REJECTED_FILES.implement(partial(rejected_files, KEY)),
    ],
)
