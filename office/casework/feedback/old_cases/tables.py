"""Where an imported case came from, and what was wrong with its row."""

from datetime import date

from sqlalchemy import Column, Date, ForeignKey, Integer, Table

from db.tables import office
from office.casework.feedback.tables import cases
from office.kit import citizen_words
from office.kit.citizen_words import Whose
from office.kit.database.records import Record
from office.kit.derived_columns import text_column, text_columns, words_column

origins = Table(
    "feedback_origin",
    office,
    Column("id", Integer, primary_key=True),
    Column("feedback", ForeignKey(cases.c.id), nullable=False, index=True),
    text_column("code", index=True),
    text_column("identity", index=True),  # recognizes the row when it is imported again
    *text_columns("reference", "file", "soundness", "faults"),
    Column("line", Integer, nullable=False),
    Column("received_on", Date, nullable=False),
    words_column("code", "reference", "file"),
    sqlite_autoincrement=True,
)


class CaseOrigin(Record, frozen=True):
    stored_in = origins

    id: int
    feedback: int
    code: str
    identity: str
    reference: str
    file: str
    soundness: str
    faults: str
    line: int
    received_on: date


citizen_words.masked(origins.c.feedback, Whose.CASE, "reference", "file")
