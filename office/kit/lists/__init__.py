"""Lists with search, filters, saved views, sorting, pagination, row selection and export.

`visible` is always the condition for the rows that the user may see.
"""

from office.kit.derived_columns import derived_values, identity_column, order_column, words_column
from office.kit.lists.exporter import Exporter
from office.kit.lists.listing import ListColumn, Listing
from office.kit.lists.page import ListPage, chosen_ids
from office.kit.lists.saved_views import update_saved_views

__all__ = (
    "Exporter",
    "ListColumn",
    "ListPage",
    "Listing",
    "chosen_ids",
    "derived_values",
    "identity_column",
    "order_column",
    "update_saved_views",
    "words_column",
)
