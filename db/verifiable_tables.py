"""Tables for data of verifiable votes that must stay out of the permanent, named journal."""

from sqlalchemy import (
    Boolean,
    Column,
    ColumnElement,
    Connection,
    Integer,
    LargeBinary,
    Table,
    Text,
    select,
)

from db.box_keys import BoxName
from db.tables import live

# Links a person to a public key. Deleted when a vote opens, before any ballot carries that key.
voter_credential = Table(
    "voter_credential",
    live,
    Column("meeting", Integer, primary_key=True, autoincrement=False),
    Column("person", Text, primary_key=True),
    Column("key", Text, nullable=False),
    sqlite_with_rowid=False,
)
# An encrypted share in transit between two trustees. Deleted when the key ceremony ends.
key_envelope = Table(
    "key_envelope",
    live,
    Column("meeting", Integer, primary_key=True, autoincrement=False),
    Column("recipient", Text, primary_key=True),
    Column("sender", Integer, primary_key=True, autoincrement=False),
    Column("envelope", Text, nullable=False),
    sqlite_with_rowid=False,
)
# `filed` rows were rewritten after the count, so their position no longer reveals arrival order.
encrypted_ballot = Table(
    "encrypted_ballot",
    live,
    Column("meeting", Integer, primary_key=True, autoincrement=False),
    Column("vote", Text, primary_key=True),
    Column("tracker", Text, primary_key=True),
    Column("filed", Boolean, nullable=False),
    Column("ballot", LargeBinary, nullable=False),
    sqlite_with_rowid=False,
)


def in_box(name: BoxName) -> ColumnElement[bool]:
    return (encrypted_ballot.c.meeting == name.meeting) & (encrypted_ballot.c.vote == name.vote)


def ballots_in(connection: Connection, name: BoxName) -> list[bytes]:
    """Return the ballots of a box, in the order of their credentials."""
    return sorted(connection.scalars(select(encrypted_ballot.c.ballot).where(in_box(name))))


def envelopes_for(connection: Connection, meeting: int, person: str) -> list[str]:
    """Return a member's envelopes, in the order of their senders."""
    columns = key_envelope.c
    query = select(columns.envelope).where(columns.meeting == meeting, columns.recipient == person)
    return list(connection.scalars(query.order_by(columns.sender)))
