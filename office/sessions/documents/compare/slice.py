"""Registers the comparison of two versions."""

from office.kit.slice import Page, Slice
from office.sessions.documents.access import KEEPERS
from office.sessions.documents.compare import views
from office.sessions.documents.compare.summary import COUNT_CHANGES

COMPARE = "/office/documents/compare/{version}"

SLICE = Slice(
    pages=[
        Page(COMPARE, KEEPERS, get=views.index, post=views.respond),
        Page(f"{COMPARE}/table", KEEPERS, get=views.table),
    ],
    jobs=[COUNT_CHANGES],
    manual="documents",
)
