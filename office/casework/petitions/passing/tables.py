"""The tables of passed petitions, in the commune and in the province.

Neither is logged, because an undo cannot call a package back.
"""

from datetime import date

from sqlalchemy import BigInteger, Column, Date, ForeignKey, Integer, Table, Text

from db.tables import office
from office.casework.petitions.tables import petitions
from office.kit import citizen_words
from office.kit.citizen_words import Whose
from office.kit.database.records import Record
from office.kit.derived_columns import text_columns
from office.papers.exchange.tables import inbox, outbox

# In a commune. A petition that was returned may be passed up again, in a new row.
passes = Table(
    "petition_pass",
    office,
    Column("id", Integer, primary_key=True),
    Column("petition", ForeignKey(petitions.c.id), nullable=False, index=True),
    Column("package", ForeignKey(outbox.c.id), nullable=False),
    Column("document", Text, nullable=False, unique=True),
    *text_columns("superior", "body"),  # its identifier and its name
    *text_columns("owner", "status", "returned"),  # `returned` is the province's reason
    Column("heard_at", BigInteger),  # when the status came
    Column("revision", BigInteger, nullable=False),  # of the latest reply
    Column("answer", Integer),  # the petition's answer that this reply made
    sqlite_autoincrement=True,
)


class PetitionPass(Record, frozen=True):
    """A commune's record that it passed a petition up to its province."""

    stored_in = passes

    id: int
    petition: int
    package: int
    document: str
    superior: str
    body: str
    owner: str
    status: str
    returned: str
    heard_at: int | None
    revision: int
    answer: int | None


# In a province.
origins = Table(
    "petition_arrival",
    office,
    Column("petition", ForeignKey(petitions.c.id), primary_key=True, autoincrement=False),
    Column("package", ForeignKey(inbox.c.id), nullable=False, index=True),
    Column("received", Date, nullable=False),  # by the commune, as are the place and the source
    *text_columns("place", "source", "returned"),
    *text_columns("fingerprint"),  # of what the latest reply says
    Column("revision", BigInteger, nullable=False),
    Column("reply", ForeignKey(outbox.c.id)),
)


class PetitionOrigin(Record, frozen=True):
    """A province's record of a petition that a commune passed up."""

    stored_in = origins

    petition: int
    package: int
    received: date
    place: str
    source: str
    returned: str
    fingerprint: str
    revision: int
    reply: int | None


citizen_words.masked(passes.c.petition, Whose.PETITION, "returned")
citizen_words.masked(origins.c.petition, Whose.PETITION, "returned", places=("place",))
