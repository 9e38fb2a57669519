"""Registers the dossiers."""

from office.documents.access import KEEPERS
from office.documents.dossiers import viewer
from office.documents.dossiers.paths import READ
from office.kit.slice import Page, Slice

SLICE = Slice(
    pages=[
        Page(READ, KEEPERS, get=viewer.read),
        Page(f"{READ}/original", KEEPERS, get=viewer.original),
    ],
)
