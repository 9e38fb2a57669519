"""Registers the page of a public copy and its jobs."""

from hub.web.access import InAnySession
from office.kit.roles import RECORD_KEEPERS
from office.kit.slice import Page, Slice
from office.sessions.documents.redaction import views
from office.sessions.documents.redaction.copies import MAKE_COPY
from office.sessions.documents.redaction.outbound import CLEAN_FILE

KEEPERS = InAnySession(RECORD_KEEPERS)  # each page checks the document's session

SLICE = Slice(
    pages=[
        Page(views.PATH, KEEPERS, get=views.edit, post=views.save),
        Page(f"{views.PATH}/pdf", KEEPERS, get=views.download),
        Page(f"{views.PATH}/again", KEEPERS, post=views.clean_again),
    ],
    jobs=[MAKE_COPY, CLEAN_FILE],
    manual="hidden-content",
)
