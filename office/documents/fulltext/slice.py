"""Registers the search through documents."""

from office.documents import tables
from office.documents.fulltext import results
from office.documents.fulltext.search import index_facts, index_page
from office.kit.search.sources import OwnSearch
from office.kit.slice import Slice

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
