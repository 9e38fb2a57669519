"""What the clerk last chose to publish of each session. Not logged: the edition is what counts."""

from sqlalchemy import JSON, Column, Integer, Table

from db.tables import office

choices = Table(
    "edition_choice",
    office,
    Column("session", Integer, primary_key=True, autoincrement=False),
    Column("choice", JSON, nullable=False),
)
