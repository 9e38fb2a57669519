"""Petitions, the meetings they come from, and the council's list of fields.

A petition carries its place, never a voter's name. Place, body and committee are stored under the
names they had at the time, and reports group by those names. The key beside each name gives rights.
It is empty if the name is not a known commune or unit.
"""

from datetime import date

from sqlalchemy import Boolean, Column, Date, ForeignKey, Index, Integer, Table, Text

from db.tables import office
from office.council.places.tables import communes
from office.kit import citizen_words
from office.kit.citizen_words import Whose
from office.kit.council.workspace_sql import workspace_column
from office.kit.database.records import Record
from office.kit.derived_columns import identity_column, order_column, text_column, words_column
from office.kit.rights.tables import unit
from office.papers.outgoing.tables import outgoing

meetings = Table(
    "voter_meeting",
    office,
    Column("id", Integer, primary_key=True),
    text_column("owner"),
    Column("unit", ForeignKey(unit.c.id)),  # the group of delegates
    text_column("round", index=True),
    Column("session", Integer),
    Column("day", Date, nullable=False, index=True),
    text_column("hour"),
    Column("ends", Text, nullable=False, server_default=""),  # an hour, or empty
    Column("commune", ForeignKey(communes.c.id)),
    text_column("place"),
    text_column("venue"),
    Column("online", Boolean, nullable=False),
    text_column("link"),
    text_column("delegates"),
    Column("voters", Integer),
    text_column("state"),
    text_column("note"),
    workspace_column(),
    sqlite_autoincrement=True,
)


class VoterMeeting(Record, frozen=True):
    stored_in = meetings

    id: int
    owner: str
    unit: int | None
    round: str
    session: int | None
    day: date
    hour: str
    ends: str
    commune: int | None
    place: str
    venue: str
    online: bool
    link: str
    delegates: str
    voters: int | None
    state: str
    note: str
    workspace: str


petitions = Table(
    "petition",
    office,
    Column("id", Integer, primary_key=True),
    Column("number", Integer, nullable=False, unique=True),
    text_column("code"),
    text_column("reference"),  # what it was called in the file it came from
    text_column("identity", index=True),  # by which its file or its typed line is known again
    text_column("owner"),
    text_column("source"),
    Column("meeting", ForeignKey(meetings.c.id), index=True),
    text_column("round", index=True),  # "Trước Kỳ họp thứ 3"
    Column("session", Integer),
    Column("received", Date, nullable=False),
    Column("commune", ForeignKey(communes.c.id), index=True),
    text_column("place"),
    text_column("district"),
    text_column("text"),
    text_column("field"),
    text_column("level"),
    text_column("body"),
    Column("unit", ForeignKey(unit.c.id)),
    text_column("helping"),  # the co-operating bodies
    text_column("committee"),
    Column("committee_unit", ForeignKey(unit.c.id), index=True),
    text_column("state", index=True),
    Column("transfer", ForeignKey(outgoing.c.id), index=True),
    Column("sent_on", Date),
    Column("due", Date),  # the first deadline, by which "on time" is judged
    Column("due_again", Date),  # for an answer that was returned
    Column("answered_on", Date),
    text_column("result"),  # the committee's word, not the body's
    Column("result_due", Date),
    text_column("confirmation"),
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
    # Finds the few evaluated petitions that need a second look.
    Index("ix_petition_result", "state", "result", "confirmation", "result_due"),
    workspace_column(),
    sqlite_autoincrement=True,
)


class Petition(Record, frozen=True):
    stored_in = petitions

    id: int
    number: int
    code: str
    reference: str
    identity: str
    owner: str
    source: str
    meeting: int | None
    round: str
    session: int | None
    received: date
    commune: int | None
    place: str
    district: str
    text: str
    field: str
    level: str
    body: str
    unit: int | None
    helping: str
    committee: str
    committee_unit: int | None
    state: str
    transfer: int | None
    sent_on: date | None
    due: date | None
    due_again: date | None
    answered_on: date | None
    result: str
    result_due: date | None
    confirmation: str
    confirmed_on: date | None
    parent: int | None
    merged_into: int | None
    repeat_of: int | None
    workspace: str


answers = Table(
    "petition_answer",
    office,
    Column("id", Integer, primary_key=True),
    Column("petition", ForeignKey(petitions.c.id), nullable=False, index=True),
    text_column("owner"),
    Column("unit", ForeignKey(unit.c.id)),
    text_column("body"),
    text_column("state"),  # draft, sent, accepted, returned
    text_column("notation"),
    Column("day", Date),
    text_column("text"),
    text_column("claim"),  # the result as the body sees it
    Column("claim_due", Date),
    text_column("claim_reason"),
    text_column("verdict"),  # the committee's remark, or why it was returned
    sqlite_autoincrement=True,
)


class PetitionAnswer(Record, frozen=True):
    stored_in = answers

    id: int
    petition: int
    owner: str
    unit: int | None
    body: str
    state: str
    notation: str
    day: date | None
    text: str
    claim: str
    claim_due: date | None
    claim_reason: str
    verdict: str


fields = Table(
    "petition_field",
    office,
    Column("id", Integer, primary_key=True),
    text_column("name"),
    text_column("keywords"),
    text_column("body"),  # who usually answers
    Column("committee", Text, nullable=False, server_default=""),
    Column("committee_unit", ForeignKey(unit.c.id)),
    order_column("name"),
    words_column("name", "keywords", "body"),
    identity_column("name"),
    sqlite_autoincrement=True,
)

# The attachments that the body may open. Without a foreign key, so that one can be erased.
enclosures = Table(
    "petition_enclosure",
    office,
    Column("attachment", Integer, primary_key=True, autoincrement=False),
)

citizen_words.masked(petitions.c.id, Whose.PETITION, "text", places=("place",))
citizen_words.masked(
    answers.c.petition, Whose.PETITION, "text", "claim_reason", "verdict", "notation"
)
citizen_words.copied(meetings, "note")
