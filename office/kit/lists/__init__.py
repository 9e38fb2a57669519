"""Lists with search, filters, saved views, order, pages, chosen rows and export."""

from office.kit.derived_columns import identity_column, keys_of, order_column, words_column
from office.kit.lists.exporting import Exporter
from office.kit.lists.listing import ListColumn, Listing
from office.kit.lists.page import ListPage, chosen_ids
from office.kit.lists.views import change_views

__all__ = (
    "Exporter",
    "ListColumn",
    "ListPage",
    "Listing",
    "change_views",
    "chosen_ids",
    "identity_column",
    "keys_of",
    "order_column",
    "words_column",
)
