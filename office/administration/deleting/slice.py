"""Registers the pages that delete a session and cancel a body's meeting."""

from hub.web.access import InAnySession
from office.administration.deleting import meeting_views, views
from office.kit.roles import ORGANIZERS
from office.kit.slice import SESSION, Page, Slice
from office.sessions.meetings.permissions import MAY_ORGANIZE

SLICE = Slice(
    manual="preparing",
    pages=[
        Page(f"{SESSION}/delete", ORGANIZERS, get=views.confirm, post=views.delete),
        Page(
            "/office/meetings/{session}/cancel",
            InAnySession(MAY_ORGANIZE),
            meeting_views.confirm,
            meeting_views.cancel,
        ),
    ],
)
