"""Registers the import page and its jobs."""

from office.decisions.library.act_import import other_text_views, queue_views, registered, views
from office.decisions.library.act_import.jobs import DISCARD, READ, RECEIVE
from office.decisions.library.act_import.queue_views import PATH
from office.decisions.library.act_import.review import CONFIRM
from office.decisions.library.permissions import KEEP
from office.kit.hooks import SECTIONS, SUBJECTS_ERASED, Section, Slot
from office.kit.paging import PAGE_SIZE
from office.kit.slice import Area, Entry, Page, Slice
from office.papers.outgoing.hooks import PAPER_ISSUED

FIELDS_A_ROW = 15

SLICE = Slice(
    pages=[
        Page(PATH, KEEP.allowed, views.index, views.decide, fields=FIELDS_A_ROW * PAGE_SIZE),
        Page(f"{PATH}/uploads", KEEP.allowed, post=queue_views.begin_upload),
        Page(f"{PATH}/queue", KEEP.allowed, post=queue_views.control),
        Page(f"{PATH}/texts/{{id}}", KEEP.allowed, other_text_views.index, other_text_views.choose),
        Page(f"{PATH}/texts/{{id}}/file", KEEP.allowed, other_text_views.original),
    ],
    entries=[Entry(Area.DOCUMENTS, "act_import.title", PATH, action=True)],
    jobs=[RECEIVE, READ, DISCARD, CONFIRM, registered.WATCH, registered.READ],
    hooks=[
        SECTIONS.implement(
            [
                Section(
                    Slot.ACT, "act_import/act_section.html", "other_texts", other_text_views.section
                )
            ]
        ),
        PAPER_ISSUED.implement(registered.queue_on_issue),
        SUBJECTS_ERASED.implement(registered.erase_acts),
    ],
    today=views.today,
    manual="library",
)
