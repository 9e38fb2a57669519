"""Registers the resolutions of a session."""

from office.decisions.record.resolutions import (
    actions,
    erratum,
    source_views,
    sync,
    views,
    word,
)
from office.decisions.record.resolutions.checklist import checklist
from office.decisions.record.resolutions.secrecy import (
    CLOSED_RESOLUTIONS,
    forget_items,
    forget_secrets,
)
from office.decisions.record.resolutions.signature_checks import check_signing, signing_notes
from office.decisions.record.resolutions.store import ISSUED, LIST, ONE, READERS, WRITERS
from office.decisions.record.resolutions.submission import FILE, SUBMIT, on_annulled, on_issued
from office.decisions.record.resolutions.today import today
from office.kit.hooks import SECTIONS, Section, Slot
from office.kit.slice import Area, Entry, Page, Period, Slice
from office.papers.outgoing.closed import CLOSED_SUBJECTS
from office.papers.outgoing.errata import ERRATUM
from office.papers.outgoing.hooks import (
    BEFORE_SIGNING,
    PAPER_ANNULLED,
    PAPER_ISSUED,
    PAPER_PAGE,
    SIGNING_NOTES,
)
from office.papers.paperwork.drafts import DRAFT_LOADERS
from office.papers.paperwork.word import MOST_FIELDS
from office.sessions.documents.hooks import FILE_ERASED, MADE_SECRET
from office.sessions.session.start.hooks import CHECKLIST

SLICE = Slice(
    pages=[
        Page(LIST, READERS, views.show_list, views.submit_ready, fields=500),
        Page(ONE, READERS, views.index, actions.act, fields=100, file=True),  # for a long table
        Page(f"{ONE}/difference", READERS, get=views.difference),
        Page(f"{ONE}/preview", READERS, get=views.preview),
        Page(f"{ONE}/word", WRITERS, post=word.upload, fields=MOST_FIELDS, file=True),
        Page(f"{ONE}/source", WRITERS, source_views.index, source_views.choose, file=True),
        Page(ISSUED + "/{id}/pdf", READERS, get=views.send_signed),
    ],
    entries=[
        Entry(
            Area.MEETINGS,
            "resolutions.title",
            LIST,
            after_opening=True,
            period=Period.AFTER,
            order=14,
        ),
    ],
    jobs=[sync.WATCH, sync.FOLLOW, sync.READ, SUBMIT, FILE],
    today=today,
    manual="resolutions",
    hooks=[
        SECTIONS.implement(
            [Section(Slot.RESOLUTION, "resolutions/erratum.html", "section", erratum.section)]
        ),
        DRAFT_LOADERS.implement({ERRATUM: erratum.load_erratum}),
        PAPER_PAGE.implement(views.paper_page),
        CHECKLIST.implement(checklist),
        BEFORE_SIGNING.implement(check_signing),
        SIGNING_NOTES.implement(signing_notes),
        PAPER_ISSUED.implement(on_issued),
        PAPER_ANNULLED.implement(on_annulled),
        FILE_ERASED.implement(forget_secrets),
        MADE_SECRET.implement(forget_items),
        CLOSED_SUBJECTS.implement(CLOSED_RESOLUTIONS),
    ],
)
