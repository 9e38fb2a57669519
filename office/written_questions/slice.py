"""Registers the pages of written questions, for the Office and for delegates."""

from hub.web.access import SEAT_DOOR
from office.kit.hooks import Section, Slot
from office.kit.roles import DELEGATES
from office.kit.slice import Area, Entry, Page, Slice
from office.tasks.requests import PREFIX
from office.tasks.source_readers import SOURCE_READERS, SourceReaders
from office.written_questions import agenda, holdings, hooks, papers, reporting, views
from office.written_questions.queries import KEEP, READ
from office.written_questions.rules import LETTER, OWN_PATH, PATH, RULING
from office.written_questions.today import today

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
    hooks=[SOURCE_READERS.implement(lambda: SourceReaders(f"{PREFIX}question:", READ))],
    today=today,
    holdings=[holdings.HOLDING],
    manual="questioning",
    papers={LETTER: papers.letter_draft, RULING: papers.ruling_draft},
    sections=[Section(Slot.QUESTIONING, "written_questions/parts.html", "section", views.section)],
    agenda_start=agenda.agenda_start,
    supervision_work=reporting.list_work,
    issued=hooks.issued,
    annulled=hooks.annulled,
    changed=hooks.changed,
    merged=hooks.merged,
    made_secret=hooks.made_secret,
)
