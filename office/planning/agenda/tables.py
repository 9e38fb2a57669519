"""The link from a subject (the key of some business, such as `draft:12`) to its agenda item.

It is not written to the change log, since the meeting's journal says who changed an agenda.
"""

from sqlalchemy import Column, Integer, Table, Text, UniqueConstraint

from db.tables import office
from office.kit.database.records import Record

# A link outlasts its item, which the desk may drop and restore.
links = Table(
    "agenda_link",
    office,
    Column("id", Integer, primary_key=True),
    Column("subject", Text, nullable=False),
    Column("session", Integer, nullable=False, index=True),
    Column("item", Text, nullable=False),
    Column("wording", Text, nullable=False, server_default=""),  # a fingerprint of the given title
    UniqueConstraint("subject", "session"),
    sqlite_autoincrement=True,
)


class AgendaLink(Record, frozen=True):
    stored_in = links

    id: int
    subject: str
    session: int
    item: str
    wording: str


# Has a row until `upgrade.py` has linked the items of an earlier release.
pending_upgrade = Table(
    "agenda_upgrade", office, Column("id", Integer, primary_key=True, autoincrement=False)
)
