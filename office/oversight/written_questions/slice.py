"""Registers the pages of written questions, for the Office and for delegates."""

from hub.web.access import SEAT_DOOR
from office.casework.tasks.requests import PREFIX
from office.casework.tasks.source_readers import SOURCE_READERS, SourceReaders
from office.kit.changes import CHANGED
from office.kit.holdings import HOLDINGS
from office.kit.hooks import SECTIONS, Section, Slot
from office.kit.roles import DELEGATES
from office.kit.slice import Area, Entry, Page, Slice
from office.kit.unit_merge import UNIT_MERGED
from office.oversight.supervision.year.work import SUPERVISION_WORK
from office.oversight.written_questions import agenda, holdings, hooks, papers, reporting, views
from office.oversight.written_questions.queries import KEEP, READ
from office.oversight.written_questions.rules import LETTER, OWN_PATH, PATH, RULING
from office.oversight.written_questions.today import today
from office.papers.outgoing.hooks import PAPER_ANNULLED, PAPER_ISSUED
from office.papers.paperwork.drafts import DRAFT_LOADERS
from office.planning.invitations.queries import AGENDA_START
from office.sessions.documents.hooks import MADE_SECRET

ONE, OWN = f"{PATH}/{{key}}", f"{OWN_PATH}/{{key}}"

SLICE = Slice(
    # As a form with files, a long text may pass the usual limit of a request.
    pages=[
        Page(PATH, READ.allowed, views.index),
        Page(f"{PATH}/new", KEEP.allowed, views.new, views.new, file=True),
        Page(ONE, READ.allowed, views.detail),
        Page(f"{ONE}/agenda", KEEP.allowed, post=views.change_agenda),
        Page(f"{ONE}/files/{{file}}", READ.allowed, views.download_file),
        Page(f"{ONE}/{{step}}", KEEP.allowed, views.take_step, views.take_step, file=True),
        Page(f"{OWN_PATH}/new", DELEGATES, views.new, views.new, file=True, doors=SEAT_DOOR),
        Page(OWN, DELEGATES, views.detail, doors=SEAT_DOOR),
        Page(f"{OWN}/files/{{file}}", DELEGATES, views.download_file, doors=SEAT_DOOR),
        Page(
            f"{OWN}/{{step}}",
            DELEGATES,
            views.take_step,
            views.take_step,
            file=True,
            doors=SEAT_DOOR,
        ),
    ],
    entries=[
        Entry(
            Area.FOLLOW_UP,
            "office.way_questioning",
            PATH,
            order=4,
            keywords="written_questions.keywords",
        )
    ],
    today=today,
    manual="questioning",
    hooks=[
        HOLDINGS.implement([holdings.HOLDING]),
        DRAFT_LOADERS.implement({LETTER: papers.letter_draft, RULING: papers.ruling_draft}),
        SECTIONS.implement(
            [Section(Slot.QUESTIONING, "written_questions/parts.html", "section", views.section)]
        ),
        AGENDA_START.implement(agenda.agenda_start),
        SUPERVISION_WORK.implement(reporting.list_work),
        PAPER_ISSUED.implement(hooks.issued),
        PAPER_ANNULLED.implement(hooks.annulled),
        CHANGED.implement(hooks.changed),
        UNIT_MERGED.implement(hooks.merged),
        MADE_SECRET.implement(hooks.made_secret),
        SOURCE_READERS.implement(lambda: SourceReaders(f"{PREFIX}question:", READ)),
    ],
)
