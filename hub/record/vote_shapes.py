"""What the file of an exported session says of a vote: totals always, names where they may be."""

from msgspec import field

from hub.meeting.kinds import Base, Choice, Form, ResultStatus, Unreached, Visibility, VoteStage
from hub.meeting.state.vote_state import Remedy
from hub.record.box_export import BoxRecord
from hub.record.shape import Exported
from hub.record.sheet_export import SheetRecord


class RuleRecord(Exported, frozen=True):
    """The threshold to pass: reach, or exceed, `numerator`/`denominator` of `base`."""

    id: str
    name: str
    citation: str
    numerator: int
    denominator: int
    at_least: bool
    base: Base


class FrozenRecord(Exported, frozen=True):
    """The figures fixed when the vote opened. It passes with `needed` of `base` in favour."""

    total: int
    present: int
    absent: int
    quorum: int
    base: int
    needed: int
    roll: tuple[str, ...] | None


class TallyRecord(Exported, frozen=True):
    """The vote's totals, which add up to those present. `not_voted` were present but cast none."""

    in_favour: int
    against: int
    abstain: int
    not_voted: int
    invalid: int


class ResultRecord(Exported, frozen=True):
    """A declared result. `digest` is the journal's digest just before it, as shown in the hall."""

    passed: bool
    needed: int
    base: int
    percent_total: int
    percent_present: int
    digest: str


class ChoiceRecord(Exported, frozen=True):
    """How one delegate voted in the end; `corrected` when it was entered for a failed device."""

    person: str
    choice: Choice
    corrected: bool


class CorrectionRecord(Exported, frozen=True):
    """A spoken vote entered for a delegate whose device failed; `counts` if it was counted."""

    person: str
    reason: str
    entered_by: str
    confirmed_by: str | None
    counts: bool


class EntryRecord(Exported, frozen=True):
    """A count of hands or of paper ballots, entered by one person and confirmed by another."""

    in_favour: int
    against: int
    abstain: int
    issued: int
    returned: int
    invalid: int
    entered_by: str
    confirmed_by: str | None


class HaltRecord(Exported, frozen=True):
    """A loss of quorum during a vote: the chair's remedy, and when the vote continued."""

    at: str
    present: int
    needed: int
    remedy: Remedy | None
    continued_at: str | None


class TextRecord(Exported, frozen=True):
    """A draft or annex that a vote was on: the ids of document and version, and its `number`.

    A `restricted` one was not issued to everybody, and a public export leaves it out.
    """

    item: str
    document: int
    version: int
    number: int
    annex: bool
    restricted: bool


class VoteRecord(Exported, frozen=True):
    """One vote. `given` counts the ballots cast; `proof` is the digest of the opened ballot box.

    In a show of hands, the ballots are only those cast on devices at home, while `tally` covers all
    locations. `status` says whether the result counts. A vote that `replaces` earlier results on
    the same matter gives its `repeat_reason`. `unreached` counts those of the tally's `not_voted`
    who could not be reached; `unreached_people` names them wherever `voted` is given.
    """

    id: str
    title: str
    form: Form
    stage: VoteStage
    room: str
    item: str | None
    rule: RuleRecord
    seconds: int
    visibility: Visibility
    names_shown: bool
    repeats: str | None
    repeated_by: str | None
    prepared_at: str
    opened_at: str | None
    closed_at: str | None
    closed_by: str
    declared_at: str | None
    annulled_at: str | None
    reason: str
    box_lost: bool
    frozen: FrozenRecord | None
    given: int
    tally: TallyRecord | None
    result: ResultRecord | None
    voted: tuple[str, ...] | None
    choices: tuple[ChoiceRecord, ...] | None
    corrections: tuple[CorrectionRecord, ...]
    entry: EntryRecord | None
    sheet: SheetRecord | None
    proof: str
    halts: tuple[HaltRecord, ...] = ()
    verifiable: bool = False
    box: BoxRecord | None = None
    status: ResultStatus | None = None
    replaces: tuple[str, ...] = ()
    replaced_by: tuple[str, ...] = ()
    repeat_reason: str = ""
    texts: tuple[TextRecord, ...] = ()
    unreached: dict[Unreached, int] = field(default_factory=dict)
    unreached_people: dict[str, Unreached] = field(default_factory=dict)

    @property
    def unissued(self) -> int:
        return self.box.unissued if self.box else 0

    @property
    def silent(self) -> int:
        """How many could have voted and did not."""
        apart = self.unissued + sum(self.unreached.values())
        return self.tally.not_voted - apart if self.tally else 0
