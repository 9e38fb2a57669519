"""Registers the pages on which each body's rules are set."""

from hub.auth.posts import DELEGATION_POSTS, INSIDE
from office.kit.roles import OFFICE_AND_DESK, RECORD_READERS
from office.kit.slice import Area, Entry, Page, Slice
from office.sessions.meetings.bodies import views
from office.sessions.meetings.bodies.views import PATH
from office.sessions.session.settings.rules import MAX_FIELDS

# The handlers show each of them only the bodies that they organize for.
EDITORS = RECORD_READERS | INSIDE | DELEGATION_POSTS

SLICE = Slice(
    manual="rules",
    pages=[
        Page(PATH, EDITORS | OFFICE_AND_DESK, get=views.index),
        Page(f"{PATH}/{{kind}}/{{id}}", EDITORS, views.edit, views.edit, fields=MAX_FIELDS),
    ],
    entries=[Entry(Area.SETTINGS, "bodies.title", PATH, order=3, keywords="bodies.keywords")],
)
