"""Registers the resolutions of a session."""

from office.kit.hooks import Section, Slot
from office.kit.slice import Area, Entry, Page, Period, Slice
from office.outgoing.closed import CLOSED_SUBJECTS
from office.outgoing.errata import ERRATUM
from office.paperwork.word import MOST_FIELDS
from office.record.resolutions import (
    actions,
    erratum,
    source_views,
    sync,
    views,
    word,
)
from office.record.resolutions.checklist import checklist
from office.record.resolutions.secrecy import CLOSED_RESOLUTIONS, forget_items, forget_secrets
from office.record.resolutions.signature_checks import check_signing, signing_notes
from office.record.resolutions.store import ISSUED, LIST, ONE, READERS, WRITERS
from office.record.resolutions.submission import FILE, SUBMIT, on_annulled, on_issued
from office.record.resolutions.today import today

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
    hooks=[CLOSED_SUBJECTS.implement(CLOSED_RESOLUTIONS)],
    jobs=[sync.WATCH, sync.FOLLOW, sync.READ, SUBMIT, FILE],
    sections=[Section(Slot.RESOLUTION, "resolutions/erratum.html", "section", erratum.section)],
    papers={ERRATUM: erratum.load_erratum},
    paper_page=views.paper_page,
    today=today,
    checklist=checklist,
    manual="resolutions",
    before_signing=check_signing,
    signing_notes=signing_notes,
    issued=on_issued,
    annulled=on_annulled,
    erased=forget_secrets,
    made_secret=forget_items,
)
