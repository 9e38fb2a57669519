"""The search terms of every page. The migration adds each database's own full-text index."""

from sqlalchemy import Column, Integer, Table, Text

from db.tables import office
from office.kit.search.tables import FULL_TEXT

PAGES_FULL_TEXT = f"{FULL_TEXT}_pages"

# Apart from the office's other terms: pages are a thousand times as many as those rows.
page_terms = Table(
    "rendition_page_terms",
    office,
    Column("id", Integer, primary_key=True, autoincrement=False),  # the page's
    Column("rendition", Integer, nullable=False, index=True),
    Column("terms", Text, nullable=False),
)
