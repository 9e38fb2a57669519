"""Registers the annexes and the extracts."""

from office.decisions.record.annexes import certification, dossier_copies, views
from office.kit.roles import RECORD_READERS
from office.kit.slice import SESSION, Area, Entry, Page, Period, Slice
from office.papers.outgoing.hooks import PAPER_ANNULLED, PAPER_ISSUED, PAPER_PAGE
from office.sessions.documents.hooks import MADE_SECRET

PATH = f"{SESSION}/annexes"

SLICE = Slice(
    pages=[
        Page(PATH, RECORD_READERS, views.index, views.certify, fields=500),
        Page(f"{PATH}/files/{{file}}", RECORD_READERS, get=views.file),
        Page(f"{PATH}/pictures/{{file}}", RECORD_READERS, get=views.picture),
        Page(f"{PATH}/extracts/{{file}}", RECORD_READERS, get=views.extract),
    ],
    entries=[
        Entry(
            Area.MEETINGS, "annexes.title", PATH, after_opening=True, period=Period.AFTER, order=15
        )
    ],
    jobs=[certification.SUBMIT, dossier_copies.FILE_EXTRACTS],
    manual="minutes",
    hooks=[
        PAPER_PAGE.implement(views.paper_page),
        MADE_SECRET.implement(certification.forget),
        PAPER_ISSUED.implement(dossier_copies.on_issue),
        PAPER_ANNULLED.implement(certification.on_annul),
    ],
)
