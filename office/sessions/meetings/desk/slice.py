"""Registers the address from which the desk suggests who should act on a conclusion."""

from hub.meeting.sitting.notes import NOTE_TAKERS
from hub.web.access import OWN_DOOR
from office.kit.slice import Page, Slice
from office.sessions.meetings.desk.views import assignees

SLICE = Slice(
    pages=[Page("/meetings/{session}/assignees", NOTE_TAKERS, get=assignees, doors=OWN_DOOR)]
)
