"""Units, posts, deputies, absences and mandates: who can act on a day.

Date ranges are inclusive and in Vietnam's time zone.
`person` is an account id. Accounts are in the live database, so it has no foreign key.
"""

from datetime import date

from sqlalchemy import Column, Date, ForeignKey, Integer, Table, Text

from db.tables import office
from office.kit.database.records import Record
from office.kit.derived_columns import identity_column, order_column, words_column

INSIDE_KINDS = ("standing", "office", "committee", "group", "delegation")
BODY_KINDS = ("standing", "committee", "group")  # a post in one is held as a delegate
OUTSIDE_KINDS = ("peoples_committee", "department", "commune")
KINDS = (*INSIDE_KINDS, *OUTSIDE_KINDS)
# Posts in these kinds of unit give the rights of another kind.
RIGHTS_OF = {"standing": "committee", "peoples_committee": "department"}
RANKS = ("member", "head")

unit = Table(
    "unit",
    office,
    Column("id", Integer, primary_key=True),
    Column("kind", Text, nullable=False),
    Column("name", Text, nullable=False),
    Column("first_day", Date),
    Column("last_day", Date),
    order_column("name"),
    words_column("name"),
    identity_column("name", "first_day"),
    sqlite_autoincrement=True,
)


class Unit(Record, frozen=True):
    """A body: a committee, a department, a commune or an office."""

    stored_in = unit

    id: int
    kind: str
    name: str
    first_day: date | None
    last_day: date | None


post = Table(
    "post",
    office,
    Column("id", Integer, primary_key=True),
    Column("unit", Integer, ForeignKey("unit.id"), nullable=False, index=True),
    Column("person", Text, nullable=False, index=True),
    Column("rank", Text, nullable=False),
    Column("title", Text, nullable=False),
    Column("first_day", Date, nullable=False),
    Column("last_day", Date),
    sqlite_autoincrement=True,
)


class HeldPost(Record, frozen=True):
    stored_in = post

    id: int
    unit: int
    person: str
    rank: str
    title: str
    first_day: date
    last_day: date | None


deputy = Table(
    "deputy",
    office,
    Column("id", Integer, primary_key=True),
    Column("post", Integer, ForeignKey("post.id"), nullable=False, index=True),
    Column("person", Text, nullable=False, index=True),
    Column("first_day", Date, nullable=False),
    Column("last_day", Date, nullable=False),
    sqlite_autoincrement=True,
)

# Rights come from the rows of `deputy` with the same days. No reason is asked for or kept.
absences = Table(
    "absence",
    office,
    Column("id", Integer, primary_key=True),
    Column("person", Text, nullable=False, index=True),
    Column("name", Text, nullable=False),
    Column("first_day", Date, nullable=False),
    Column("last_day", Date, nullable=False),
    Column("deputy", Text, nullable=False),
    Column("deputy_name", Text, nullable=False),
    sqlite_autoincrement=True,
)

# The roster writes these.
mandates = Table(
    "roster_mandate",
    office,
    Column("id", Integer, primary_key=True),
    Column("term", ForeignKey("roster_term.id"), nullable=False, index=True),
    Column("person", Text, nullable=False, index=True),
    Column("name", Text, nullable=False),
    Column("sex", Text, nullable=False),
    Column("first_day", Date, nullable=False),
    Column("last_day", Date),
    Column("reason", Text, nullable=False),  # why it ended before the term did
    sqlite_autoincrement=True,
)

# While a delegate is suspended, their posts in the council's bodies give no rights.
# Only the papers' numbers are stored, never the ground.
suspension = Table(
    "suspension",
    office,
    Column("id", Integer, primary_key=True),
    Column("person", Text, nullable=False),
    Column("first_day", Date, nullable=False),
    Column("last_day", Date),
    Column("paper", Text, nullable=False),
    Column("end_paper", Text, nullable=False),  # empty if it lasts as long as the mandate
    sqlite_autoincrement=True,
)

# A copy of what the live database says, for queries here. Not logged; see `closed_accounts.py`.
closed_account = Table("closed_account", office, Column("person", Text, primary_key=True))
