"""Registers the comparison of two versions."""

from office.documents.access import KEEPERS
from office.documents.compare import pages
from office.documents.compare.counting import COUNT_CHANGES
from office.kit.slice import Page, Slice

COMPARE = "/office/documents/compare/{version}"

SLICE = Slice(
    pages=[
        Page(COMPARE, KEEPERS, get=pages.front, post=pages.respond),
        Page(f"{COMPARE}/table", KEEPERS, get=pages.table),
    ],
    jobs=[COUNT_CHANGES],
    manual="finding",
)
