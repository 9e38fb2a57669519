"""Petitions, the meetings they come from, and the council's list of fields.

A petition carries its place, never a voter's name. Place, body and committee stand as the words of
their time, which reports add up; the key beside each gives rights and is empty for a stranger.
"""

from sqlalchemy import Boolean, Column, Date, ForeignKey, Index, Integer, Table, Text

from db.tables import office
from office.kit.derived_columns import identity_column, order_column, words_column
from office.kit.rights.tables import unit
from office.outgoing.tables import outgoing
from office.places.tables import communes


def _text(name: str, *, index: bool = False) -> Column[str]:
    return Column(name, Text, nullable=False, index=index)


meetings = Table(
    "voter_meeting",
    office,
    Column("id", Integer, primary_key=True),
    _text("owner"),
    Column("unit", ForeignKey(unit.c.id)),  # the group of delegates
    _text("round", index=True),
    Column("session", Integer),
    Column("day", Date, nullable=False, index=True),
    _text("hour"),
    Column("commune", ForeignKey(communes.c.id)),
    _text("place"),
    _text("venue"),
    Column("online", Boolean, nullable=False),
    _text("link"),
    _text("delegates"),
    Column("voters", Integer),
    _text("state"),
    _text("note"),
    sqlite_autoincrement=True,
)

petitions = Table(
    "petition",
    office,
    Column("id", Integer, primary_key=True),
    Column("number", Integer, nullable=False, unique=True),
    _text("code"),
    _text("reference"),  # what it was called in the file it came from
    _text("identity", index=True),  # by which its file or its typed line is known again
    _text("owner"),
    _text("source"),
    Column("meeting", ForeignKey(meetings.c.id), index=True),
    _text("round", index=True),  # "Trước Kỳ họp thứ 3"
    Column("session", Integer),
    Column("received", Date, nullable=False),
    Column("commune", ForeignKey(communes.c.id), index=True),
    _text("place"),
    _text("district"),
    _text("text"),
    _text("field"),
    _text("level"),
    _text("body"),
    Column("unit", ForeignKey(unit.c.id)),
    _text("helping"),  # the co-operating bodies
    _text("committee"),
    Column("committee_unit", ForeignKey(unit.c.id), index=True),
    _text("state", index=True),
    Column("transfer", ForeignKey(outgoing.c.id), index=True),
    Column("sent_on", Date),
    Column("due", Date),  # the first deadline, by which "on time" is judged
    Column("due_again", Date),  # for an answer that was returned
    Column("answered_on", Date),
    _text("result"),  # the committee's word, not the body's
    Column("result_due", Date),
    _text("confirmation"),
    Column("confirmed_on", Date),
    Column("parent", ForeignKey("petition.id"), index=True),
    Column("merged_into", ForeignKey("petition.id"), index=True),
    Column("repeat_of", ForeignKey("petition.id"), index=True),  # raised again; both count
    order_column("code"),
    order_column("place"),
    order_column("body"),
    words_column("code", "reference", "text", "place", "body"),
    Index("ix_petition_unit_state", "unit", "state"),
    # The list's filters find their choices in these without reading the texts.
    Index("ix_petition_place", "place", "place_order"),
    Index("ix_petition_body", "body", "body_order"),
    Index("ix_petition_field", "field"),
    Index("ix_petition_committee", "committee"),
    Index("ix_petition_received", "received"),
    sqlite_autoincrement=True,
)

answers = Table(
    "petition_answer",
    office,
    Column("id", Integer, primary_key=True),
    Column("petition", ForeignKey(petitions.c.id), nullable=False, index=True),
    _text("owner"),
    Column("unit", ForeignKey(unit.c.id)),
    _text("body"),
    _text("state"),  # draft, sent, accepted, returned
    _text("notation"),
    Column("day", Date),
    _text("text"),
    _text("claim"),  # the result as the body sees it
    Column("claim_due", Date),
    _text("claim_reason"),
    _text("verdict"),  # the committee's remark, or why it was returned
    sqlite_autoincrement=True,
)

fields = Table(
    "petition_field",
    office,
    Column("id", Integer, primary_key=True),
    _text("name"),
    _text("keywords"),
    _text("body"),  # who usually answers
    Column("committee", Text, nullable=False, server_default=""),
    Column("committee_unit", ForeignKey(unit.c.id)),
    order_column("name"),
    words_column("name", "keywords", "body"),
    identity_column("name"),
    sqlite_autoincrement=True,
)
