"""Registers the page of a public copy and its jobs."""

from office.documents.redaction import pages
from office.documents.redaction.audit import AUDIT
from office.documents.redaction.copies import MAKE_COPY
from office.kit.roles import RECORDING
from office.kit.slice import Page, Slice

SLICE = Slice(
    pages=[
        Page(pages.PATH, RECORDING, get=pages.edit, post=pages.save),
        Page(f"{pages.PATH}/pdf", RECORDING, get=pages.download),
        Page(f"{pages.PATH}/again", RECORDING, post=pages.clean_again),
    ],
    jobs=[MAKE_COPY, AUDIT],
    manual="hidden-content",
)
