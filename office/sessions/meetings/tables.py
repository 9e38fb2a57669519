"""The rules that a body has saved. A body without a row has the defaults of its kind."""

from sqlalchemy import Boolean, Column, Integer, Table, Text

from db.tables import office
from office.kit.database.records import Record
from office.kit.derived_columns import text_columns

SWITCHES = (
    "casting_vote",
    "any_member_chairs",
    "guests_first",
    "always_votes",
    "substitutes",
    "office_serves",
)

body_rules = Table(
    "body_rules",
    office,
    Column("id", Integer, primary_key=True),
    Column("body", Text, nullable=False, unique=True),  # a `Body.key`
    *text_columns("quorum", "majority", "secretary"),
    *text_columns("invited"),  # one name a line
    *(Column(name, Boolean, nullable=False) for name in SWITCHES[1:]),
    Column("casting_vote", Boolean),
    sqlite_autoincrement=True,
)


class StoredBodyRules(Record, frozen=True):
    stored_in = body_rules

    id: int
    body: str
    quorum: str
    majority: str
    secretary: str
    invited: str
    any_member_chairs: bool
    guests_first: bool
    always_votes: bool
    substitutes: bool
    office_serves: bool
    casting_vote: bool | None
