"""The follow-up reports that were filed among a session's documents.

This is bookkeeping, so it is not logged.
"""

from sqlalchemy import JSON, Column, Integer, Table, Text

from db.tables import office

filings = Table(
    "followup_filing",
    office,
    Column("rendition", Integer, primary_key=True, autoincrement=False),  # may have been deleted
    Column("fingerprint", Text, nullable=False),
    Column("quoted", JSON, nullable=False),  # the ledger's ids of its questions and promises
)
