"""What is proposed for the programmes, and the papers that adopt it.

`programme` is `council`, `standing`, a committee's id, or `delegate` for delegates' own.
Round 0 adopts a programme, and each later round changes it.
"""

from datetime import date

from sqlalchemy import Column, Date, ForeignKey, Integer, Table, Text, UniqueConstraint

from db.tables import office
from office.kit import citizen_words
from office.kit.database.records import Record
from office.kit.derived_columns import text_columns
from office.kit.doubles import listed_once
from office.kit.rights.tables import unit
from office.oversight.supervision.tables import supervisions
from office.papers.outgoing.tables import outgoing

proposals = Table(
    "supervision_proposal",
    office,
    Column("id", Integer, primary_key=True),
    Column("year", Integer, nullable=False, index=True),
    *text_columns("programme", "action", "state", "owner", "proposer"),
    Column("round", Integer),  # none until it is accepted
    Column("target", Integer),  # the proposal whose line it moves or drops
    Column("received_on", Date, nullable=False),
    *text_columns("activity", "title", "scope", "reason"),
    *text_columns("bodies"),  # one name a line
    *text_columns("person"),  # the delegate whose own proposal it is
    *text_columns("kind", "overseer"),  # who carries it out, as in a supervision
    Column("unit", ForeignKey(unit.c.id)),
    Column("first_day", Date, nullable=False),
    Column("last_day", Date, nullable=False),
    *text_columns("remark"),  # why it was declined
    Column("supervision", ForeignKey(supervisions.c.id)),
    sqlite_autoincrement=True,
    info=listed_once(
        "title",
        "reason",
        same=("year", "programme", "action", "target", "proposer"),
        unless=lambda table: table.c.state.in_(("declined", "withdrawn")),
    ),
)


class ProgrammeProposal(Record, frozen=True):
    stored_in = proposals

    id: int
    year: int
    programme: str
    action: str
    state: str
    owner: str
    proposer: str
    round: int | None
    target: int | None
    received_on: date
    activity: str
    title: str
    scope: str
    reason: str
    bodies: str
    person: str
    kind: str
    overseer: str
    unit: int | None
    first_day: date
    last_day: date
    remark: str
    supervision: int | None


decisions = Table(
    "supervision_decision",
    office,
    Column("id", Integer, primary_key=True),
    Column("year", Integer, nullable=False),
    *text_columns("programme"),
    Column("round", Integer, nullable=False),
    *text_columns("notation"),
    Column("day", Date),  # none until it is adopted
    Column("outgoing", ForeignKey(outgoing.c.id), index=True),  # none: it was issued elsewhere
    Column("session", Integer),  # these two as 0.3.0 left them; `agenda` has the links
    Column("item", Text),
    Column("filed", Text),  # a fingerprint of the council's draft resolution as it was filed
    UniqueConstraint("year", "programme", "round"),
    sqlite_autoincrement=True,
)


class ProgrammeDecision(Record, frozen=True):
    stored_in = decisions

    id: int
    year: int
    programme: str
    round: int
    notation: str
    day: date | None
    outgoing: int | None
    filed: str | None


citizen_words.copied(proposals, "title", "scope", "reason")
