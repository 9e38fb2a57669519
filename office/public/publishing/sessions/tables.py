"""What the clerk last chose to publish of each session.

It is not written to the change log, since the published version is what counts.
"""

from sqlalchemy import JSON, Column, Integer, Table

from db.tables import office

choices = Table(
    "edition_choice",
    office,
    Column("session", Integer, primary_key=True, autoincrement=False),
    Column("choice", JSON, nullable=False),
)
