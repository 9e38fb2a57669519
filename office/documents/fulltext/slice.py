"""Registers the search through documents."""

from hub.web.pages import SEAT_DOOR
from office.documents import tables
from office.documents.access import KEEPERS, READERS
from office.documents.fulltext import pages
from office.documents.fulltext.finding import index_facts, index_page
from office.kit.search.sources import OwnSearch
from office.kit.slice import Area, Entry, Page, Slice

FRONT = "/office/documents/search"

SLICE = Slice(
    pages=[
        Page(FRONT, KEEPERS, get=pages.front),
        Page("/shelf/search", READERS, get=pages.for_screens, doors=SEAT_DOOR),
    ],
    entries=[Entry(Area.DOCUMENTS, "fulltext.title", FRONT)],
    search=[
        OwnSearch(
            "fulltext.document",
            pages.everywhere,
            {tables.documents: index_facts, tables.pages: index_page},
        )
    ],
    manual="finding",
)
