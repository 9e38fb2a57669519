"""What each place was told of a petition, and what it said. It holds no voter's name.

A place is told the answer, and may be asked to confirm that the work is done. `origin` is the
place's own petition, which may have been merged into `petition`. `word` is the reply, and `way` is
how the office heard it.
"""

from datetime import date

from sqlalchemy import Column, Date, ForeignKey, Integer, Table, Text, UniqueConstraint

from db.tables import office
from office.casework.petitions.tables import petitions
from office.kit import citizen_words
from office.kit.citizen_words import Whose
from office.kit.database.records import Record
from office.kit.rights.tables import unit

# A row for each petition of a merged family; those from one place say the same.
voices = Table(
    "petition_voice",
    office,
    Column("id", Integer, primary_key=True),
    Column("petition", ForeignKey(petitions.c.id), nullable=False),  # the one that was answered
    Column("origin", ForeignKey(petitions.c.id), nullable=False, index=True),
    Column("place", Text, nullable=False),
    Column("commune_unit", ForeignKey(unit.c.id), index=True),  # none for its own answer
    Column("group_unit", ForeignKey(unit.c.id), index=True),
    Column("word", Text, nullable=False),  # a `Confirmation`; empty while it is only told
    Column("day", Date),
    Column("way", Text, nullable=False),
    Column("remark", Text, nullable=False),
    UniqueConstraint("petition", "origin"),
    sqlite_autoincrement=True,
)


class Voice(Record, frozen=True):
    stored_in = voices

    id: int
    petition: int
    origin: int
    place: str
    commune_unit: int | None
    group_unit: int | None
    word: str
    day: date | None
    way: str
    remark: str


citizen_words.masked(voices.c.petition, Whose.PETITION, "remark", places=("place",))
