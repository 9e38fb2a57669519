"""Adds the check of a draft to the pages of documents, resolutions and meetings, and to tablets."""

from hub.web.access import SEAT_DOOR
from office.decisions.library.draft_check import views
from office.kit.hooks import SECTIONS, Section, Slot
from office.kit.slice import Page, Slice
from office.sessions.documents.access import READERS

SLICE = Slice(
    pages=[Page("/shelf/versions/{version}/check", READERS, get=views.for_tablet, doors=SEAT_DOOR)],
    hooks=[
        SECTIONS.implement(
            [
                Section(slot, "draft_check/parts.html", "reports", load)
                for slot, load in (
                    (Slot.VERSION, views.for_version),
                    (Slot.RESOLUTION, views.for_resolution),
                    (Slot.MEETING, views.for_meeting),
                    (Slot.INVITATION, views.for_meeting),
                )
            ]
        )
    ],
)
