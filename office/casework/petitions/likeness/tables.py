"""People's decisions on pairs of petitions, and the computed data from which pairs are proposed.

`pairs` holds petitions that look alike, `compared` the text that each had when it was last
compared, and `vectors` their meaning as a language model encodes it.
"""

from sqlalchemy import (
    Boolean,
    Column,
    Float,
    ForeignKey,
    Integer,
    LargeBinary,
    Table,
    Text,
    UniqueConstraint,
)

from db.tables import office
from office.casework.petitions.tables import petitions
from office.kit import citizen_words
from office.kit.citizen_words import Whose
from office.kit.database.records import Record

verdicts = Table(
    "petition_verdict",
    office,
    Column("id", Integer, primary_key=True),
    Column("petition", ForeignKey(petitions.c.id), nullable=False),  # the one merged, or repeating
    Column("other", ForeignKey(petitions.c.id), nullable=False, index=True),
    Column("verdict", Text, nullable=False),
    Column("state", Text, nullable=False),  # of `petition` before, to which it returns
    UniqueConstraint("petition", "other"),
    sqlite_autoincrement=True,
)


class PairVerdict(Record, frozen=True):
    stored_in = verdicts

    id: int
    petition: int
    other: int
    verdict: str
    state: str


# The next three are worked out and not logged. They have no foreign keys, which would keep a clerk
# from undoing the line that added a petition.
pairs = Table(
    "petition_pair",
    office,
    Column("id", Integer, primary_key=True),
    Column("petition", Integer, nullable=False, index=True),  # the later one
    Column("other", Integer, nullable=False, index=True),
    Column("score", Float, nullable=False),
    sqlite_autoincrement=True,
)

compared = Table(
    "petition_compared",
    office,
    Column("petition", Integer, primary_key=True, autoincrement=False),
    Column("text", Text, nullable=False),
    Column("place", Text, nullable=False),
)

vectors = Table(
    "petition_vector",
    office,
    Column("id", Integer, primary_key=True),
    Column("petition", Integer, nullable=False, unique=True),
    Column("model", Text, nullable=False, index=True),
    Column("paired", Boolean, nullable=False, default=False),  # its matches are in `pairs`
    Column("text", Text, nullable=False),  # with the place, what the vector was made from
    Column("place", Text, nullable=False),
    Column("vector", LargeBinary, nullable=False),
    sqlite_autoincrement=True,
)

citizen_words.masked(compared.c.petition, Whose.PETITION, "text", places=("place",))
citizen_words.deleted(vectors.c.petition, Whose.PETITION)  # a job computes them again
