"""Registers the page on which a clerk reissues a code."""

from office.delegate_messages.access import CLERKS
from office.kit.hooks import Section, Slot
from office.kit.slice import Area, Entry, Page, Slice
from office.lost_codes import views
from office.lost_codes.history import reissues_of
from office.lost_codes.other_submissions import others_of

PATH = "/office/lost-codes"

SLICE = Slice(
    pages=[Page(PATH, CLERKS, views.page, views.page)],
    entries=[Entry(Area.VOTERS, "lost_codes.title", PATH, parent="/office/inbox", action=True)],
    sections=[
        Section(Slot.ERASURE, "lost_codes/parts.html", "others", others_of),
        *(
            Section(slot, "lost_codes/parts.html", "reissued", reissues_of)
            for slot in (Slot.SUBMISSION, Slot.LETTER, Slot.CASE)
        ),
    ],
    manual="citizen-inbox",
)
