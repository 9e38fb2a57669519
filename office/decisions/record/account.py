"""A session's verified record, reduced to what its readers may know.

Minutes, annexes and resolutions are made from this `Account` and from nothing else.
"""

from datetime import datetime
from enum import StrEnum, auto
from functools import cached_property

from msgspec import Struct

from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.base import HALL
from hub.meeting.kinds import AttendanceKind, Outcome
from hub.meeting.people import Sex
from hub.meeting.sitting.attendance import ABSENT
from hub.meeting.sitting.closed_business import ClosedBusiness
from hub.meeting.sitting.namesakes import with_words
from hub.meeting.state.election_state import Nomination
from hub.meeting.state.host_state import Host, Note
from hub.meeting.state.loss_state import Loss
from hub.meeting.state.meeting import SeatPlan
from hub.meeting.state.vote_state import Turnover
from hub.meeting.votes.descriptions import Description
from hub.record.shapes import Export, ItemRecord, PersonRecord, SittingRecord
from hub.record.vote_shapes import VoteRecord
from office.decisions.record.personal_reasons import Reasons
from office.text.official.document import Paragraph, Table

Counted = Paragraph | Table  # of the counting committee's record


class Part(StrEnum):
    """Which part of the record an account holds.

    State secrets are in neither part: their record is kept on paper.
    """

    OPEN = auto()  # without what happened behind closed doors
    WHOLE = auto()


class Happening(Struct, frozen=True, array_like=True):
    """An event of the journal other than a ballot.

    `item` is the item that the event names, or else the one that was under way.
    """

    number: int
    at: str
    name: str
    sitting: str
    item: str
    vote: str
    room: str = HALL


class Decision(Struct, frozen=True):
    """The valid result of the vote on an item's draft as a whole."""

    item: str
    vote: str
    passed: bool
    lost_ground: str = ""  # an annulled or replaced vote that it rests on


class MandateChange(Struct, frozen=True):
    """A change of mandate after the session opened. `total` counts the delegates after it."""

    number: int
    person: str
    kind: str  # began, ended, suspended or reinstated
    total: int


class Roll(Struct, frozen=True, kw_only=True):
    """Everybody who was a delegate during one sitting, and the changes since the sitting before."""

    delegates: frozenset[str] = frozenset()
    substitutes: dict[str, str] = {}  # whom each stood in for
    changes: tuple[MandateChange, ...] = ()
    suspended: tuple[str, ...] = ()  # as it opened
    suspended_in_total: bool = False


class AmendmentRecord(Struct, frozen=True, kw_only=True):
    id: str
    item: str
    place: str
    text: str
    proposer: str  # a person's name or a body's
    outcome: Outcome
    vote: str


class IssueRecord(Struct, frozen=True):
    """A declared vote on one issue of a draft that is voted on issue by issue."""

    item: str
    vote: str
    title: str
    passed: bool


class Nominee(Struct, frozen=True, kw_only=True):
    """A candidate on an adopted list. `how` is None if the nomination may not be disclosed."""

    id: str
    name: str
    posts: str  # that they hold
    post: str  # that they stand for
    how: Nomination | None
    by: str  # a person's id, or words


class SheetWords(Struct, frozen=True, kw_only=True):
    """The wording of a ballot on persons in the counting record.

    Only a declared ballot has outcomes.
    """

    title: str
    people: tuple[str, ...] = ()
    outcomes: tuple[str, ...] = ()
    vacant: tuple[tuple[str, str], ...] = ()  # a post, and how many were not elected to it


class SummaryRecord(Struct, frozen=True, kw_only=True):
    number: int
    room: str  # its name
    item: str
    opinions: int
    points: tuple[str, ...]


class Account(Struct, frozen=True, kw_only=True, dict=True):
    """A session whose journal has been verified.

    The id of a speech, vote, question or promise is the number of the event that began it.
    """

    session: int
    part: Part
    export: Export
    happenings: tuple[Happening, ...]
    decisions: tuple[Decision, ...]
    amendments: tuple[AmendmentRecord, ...]
    summaries: tuple[SummaryRecord, ...]
    chairs: dict[str, str]  # who presided when a sitting was opened
    handovers: dict[int, str]  # who took the hall's chair during a sitting, by event
    chair: str  # who presides now, or did at the end
    places: dict[str, int]  # of the items in the programme, from 1
    secret: frozenset[str]  # items of which only the place is told
    has_closed_part: bool
    closed: ClosedBusiness = ClosedBusiness()  # what this part leaves out
    host: Host | None = None
    rolls: dict[str, Roll] = {}  # by opened sitting
    suspended: tuple[str, ...] = ()  # now
    issues: tuple[IssueRecord, ...] = ()
    plan: SeatPlan = SeatPlan()
    apart: dict[str, str] = {}  # what tells namesakes apart
    constituencies: dict[str, str] = {}  # by person
    sexes: dict[str, Sex] = {}  # by person, where the list of people states it
    counted: dict[str, dict[str, tuple[Counted, ...]]] = {}  # by language and vote
    voted_items: dict[str, tuple[str, ...]] = {}  # by declared vote, whether or not it stands
    descriptions: dict[str, Description] = {}  # by vote
    conflicts: tuple[tuple[str, str], ...] = ()  # a result, and one that reversed it without reason
    replaced_by_title: tuple[tuple[str, str], ...] = ()  # a result, and the old vote that did so
    restored: dict[str, tuple[str, ...]] = {}  # by annulled vote: earlier results that stand again
    turnovers: dict[str, Turnover] = {}  # by vote
    reopenings: dict[int, str] = {}  # the reasons, by event
    undone: frozenset[int] = frozenset()  # starts and ends of items that the chair took back
    sheets: dict[str, dict[str, SheetWords]] = {}  # by language and vote
    nominees: dict[str, tuple[Nominee, ...]] = {}  # by the vote that adopted their list
    elected: dict[str, tuple[str, ...]] = {}  # by person: the posts of results that stand
    unconfirmed: dict[str, tuple[str, ...]] = {}  # by ballot: posts left without their resolution
    amended: dict[str, tuple[str, ...]] = {}  # by vote: the adopted amendments in its text
    outages: dict[int, str] = {}  # by `VoteInterrupted`: the last moment recorded before it
    losses: dict[int, Loss] = {}  # by `EventsLost`
    unboxed: frozenset[str] = frozenset()  # the votes whose secret ballots a loss took
    personal_reasons: Reasons = {}  # only their traces, to clear stored texts of them
    notes: tuple[Note, ...] = ()
    link_guests: tuple[str, ...] = ()  # the typed names of all who were let into the call

    @cached_property
    def drafts(self) -> dict[str, str]:
        """The id of the vote that decided each item's draft, by item."""
        return {decision.item: decision.vote for decision in self.decisions}

    @cached_property
    def people(self) -> dict[str, PersonRecord]:
        return {person.id: person for person in self.export.people}

    @cached_property
    def delegates(self) -> frozenset[str]:
        """Everybody who is a delegate now, or was one at any sitting."""
        serving = frozenset(person.id for person in self.export.people if person.mandate)
        return serving.union(*(roll.delegates for roll in self.rolls.values()))

    @cached_property
    def had_suspensions(self) -> bool:
        kinds = {change.kind for roll in self.rolls.values() for change in roll.changes}
        return "suspended" in kinds or any(roll.suspended for roll in self.rolls.values())

    @cached_property
    def items(self) -> dict[str, ItemRecord]:
        return {item.id: item for item in self.export.agenda}

    @cached_property
    def votes(self) -> dict[str, VoteRecord]:
        return {vote.id: vote for vote in self.export.votes}

    @cached_property
    def by_number(self) -> dict[int, Happening]:
        return {happening.number: happening for happening in self.happenings}

    @cached_property
    def steps_of(self) -> dict[str, list[Happening]]:
        """The journal events of each vote, in order, by the vote's id."""
        steps: dict[str, list[Happening]] = {vote: [] for vote in self.votes}
        for happening in self.happenings:
            if happening.vote in steps:
                steps[happening.vote].append(happening)
        return steps

    def represented_by(self, person: str, sitting: str) -> str:
        """Return the name of the person whom a substitute stood in for at a sitting.

        If the sitting's roll names nobody, use what was entered later.
        """
        during = self.rolls[sitting].substitutes.get(person)
        known = self.people.get(person)
        return self.distinct_name(during or (known.represents if known else None))

    def name_of(self, person: str | None) -> str:
        """Return a person's name. Text that is no known id is returned as it is."""
        known = self.people.get(person or "")
        return known.name if known else person or ""

    def distinct_name(self, person: str | None) -> str:
        """Return a person's name, followed by what distinguishes them from a namesake."""
        return with_words(self.name_of(person), self.apart.get(person or ""))

    def polite_name(self, person: str | None, language: str = "vi") -> str:
        """Return a name after "ông" or "bà", or alone if the person's sex is not recorded."""
        name, sex = self.distinct_name(person), self.sexes.get(person or "")
        return text(language, f"record.polite_{sex}", name=name) if sex else name


def substitutes_at(sitting: SittingRecord) -> set[str]:
    """Return the people who attended a sitting for somebody else, even if they left early."""
    return {
        entry.person
        for entry in sitting.attendance
        if entry.kind not in ABSENT
        and any(step.kind is AttendanceKind.BEHALF for step in (entry, *entry.earlier))
    }


def to_local_time(moment: str) -> datetime:
    return localtime(round(datetime.fromisoformat(moment).timestamp() * 1_000_000))
