"""Registers the follow-up report."""

from office.casework.petitions.permissions import READ
from office.kit.hooks import SECTIONS, Section, Slot
from office.kit.roles import ORGANIZERS_AND_CHAIR, RECORD_KEEPERS
from office.kit.slice import Page, Slice
from office.oversight.ledger.followup import operations, views
from office.sessions.documents.hooks import MADE_SECRET

SLICE = Slice(
    pages=[
        Page(views.LEDGER_PATH, READ.allowed, views.ledger_page),
        Page(views.PATH, ORGANIZERS_AND_CHAIR, views.session_page),
        Page(f"{views.PATH}/agenda", RECORD_KEEPERS, post=views.put_on_agenda),
    ],
    jobs=[operations.ERASE],
    today=views.today,
    manual="ledger",
    hooks=[
        MADE_SECRET.implement(operations.made_secret),
        SECTIONS.implement(
            [Section(Slot.PREPARATION, "followup/parts.html", "offer", views.offer)]
        ),
    ],
)
