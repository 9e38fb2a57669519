"""Registers the search through documents."""

from office.kit.search.sources import OwnSearch
from office.kit.slice import Slice
from office.sessions.documents import tables
from office.sessions.documents.fulltext import results
from office.sessions.documents.fulltext.search import index_facts, index_page

SLICE = Slice(
    search=[
        OwnSearch(
            "fulltext.document",
            results.everywhere,
            {tables.documents: index_facts, tables.pages: index_page},
            ranked=True,
        )
    ],
)
