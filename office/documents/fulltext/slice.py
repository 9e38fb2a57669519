"""Registers the search through documents."""

from hub.web.access import SEAT_DOOR
from office.documents import tables
from office.documents.access import KEEPERS, READERS
from office.documents.fulltext import views
from office.documents.fulltext.search import index_facts, index_page
from office.kit.search.sources import OwnSearch
from office.kit.slice import Area, Entry, Page, Slice

FRONT = "/office/documents/search"

SLICE = Slice(
    pages=[
        Page(FRONT, KEEPERS, get=views.index),
        Page("/shelf/search", READERS, get=views.for_screens, doors=SEAT_DOOR),
    ],
    entries=[Entry(Area.DOCUMENTS, "fulltext.title", FRONT, order=4)],
    search=[
        OwnSearch(
            "fulltext.document",
            views.everywhere,
            {tables.documents: index_facts, tables.pages: index_page},
        )
    ],
    manual="documents",
)
