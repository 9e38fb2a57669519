"""Entries added by hand, the audiences chosen for entries, and subscriptions."""

from datetime import date

from sqlalchemy import JSON, Column, Date, Integer, Table, Text

from db.tables import office
from office.kit.database.records import Record
from office.kit.derived_columns import text_columns
from office.kit.doubles import listed_once
from office.kit.subscriptions import subscription_table

manual_entries = Table(
    "calendar_line",
    office,
    Column("id", Integer, primary_key=True),
    Column("day", Date, nullable=False),
    Column("last_day", Date),
    *text_columns("starts", "ends", "title", "chair", "attendees", "place", "note"),
    Column("people", JSON, nullable=False),  # the accounts in whose calendars it appears
    sqlite_autoincrement=True,
    info=listed_once("title", same=("day", "starts", "place")),
)


class ManualEntry(Record, frozen=True):
    """An entry that the Office has added to the weekly schedule by hand."""

    stored_in = manual_entries

    id: int
    day: date
    last_day: date | None
    starts: str
    ends: str
    title: str
    chair: str
    attendees: str
    place: str
    note: str
    people: list[str]


# A new choice is a new row. The portal shows a published entry only while its row exists.
choices = Table(
    "calendar_choice",
    office,
    Column("id", Integer, primary_key=True),
    Column("entry", Text, nullable=False, unique=True),
    Column("audience", Integer, nullable=False),
    Column("wording", Text, nullable=False),  # a fingerprint of the texts that were shared
    sqlite_autoincrement=True,
)


class AudienceChoice(Record, frozen=True):
    """Who may see a calendar entry, as the Office chose for one wording of it."""

    stored_in = choices

    id: int
    entry: str
    audience: int
    wording: str


feeds = subscription_table("calendar_feed")
