"""Everything a vote is, from preparing to declaring; replaced piece by piece, never changed."""

from enum import StrEnum
from typing import Annotated

from msgspec import Meta, Struct

from hub.meeting.kinds import Base, Choice, Form, SubjectKind, Visibility, VoteStage
from hub.meeting.personnel.sheets import Committee, Sheet, SheetTally
from hub.meeting.state.box_state import VoteBox

AtLeastOne = Annotated[int, Meta(ge=1)]


class Rule(Struct, frozen=True, kw_only=True):
    """When a vote passes: `numerator/denominator` of `base`, reached (`at_least`) or exceeded.

    A rule without a name of its own is called by the catalogue, under `words.rule.` and its id.
    """

    id: str
    name: str = ""
    numerator: AtLeastOne
    denominator: AtLeastOne
    at_least: bool
    base: Base = Base.TOTAL
    citation: str = ""
    effective_from: str = ""


class Press(Struct, frozen=True, gc=False):
    """A delegate's counted choice in a named vote; `number` is its event's number."""

    choice: Choice
    number: int
    at: int
    changes: int = 0
    corrected: bool = False


class Given(Struct, frozen=True, kw_only=True):
    """A secret ballot is in the box; nothing here says which choice."""

    number: int
    at: int


class Correction(Struct, frozen=True, kw_only=True):
    """A spoken choice entered for a failed device; `over` numbers the press it replaces."""

    id: str
    person: str
    choice: Choice
    reason: str
    entered_by: str
    over: int = 0
    confirmed_by: str | None = None


class Tally(Struct, frozen=True, kw_only=True):
    """How many chose what; who was present and pressed nothing is counted apart.

    All five together are those present; `invalid` happens on paper only.
    """

    in_favour: int
    against: int
    abstain: int
    not_voted: int
    invalid: int = 0


class Counted(Struct, frozen=True, kw_only=True):
    """What people counted: hands, or paper ballots issued, returned and invalid."""

    in_favour: int
    against: int
    abstain: int
    issued: int = 0
    returned: int = 0
    invalid: int = 0


class Entry(Struct, frozen=True, kw_only=True):
    """A count as one person entered it, waiting for or holding a second person's confirmation."""

    id: str
    counted: Counted
    entered_by: str
    confirmed_by: str | None = None
    hall: Counted | None = None  # what was entered, where the hands from afar are added to it


class Frozen(Struct, frozen=True, kw_only=True):
    """What is fixed when a vote opens: N, the roll of those present, the quorum, the rule's sum."""

    total: int
    roll: dict[str, None]
    quorum: int
    base: int
    needed: int
    shut_out: int = 0  # of those not on the roll: had come, but not into the closed sitting
    afar: dict[str, str] = {}  # in a show of hands: where those outside the hall are counted

    @property
    def present(self) -> int:
        """How many were present: everybody on the roll."""
        return len(self.roll)


class Result(Struct, frozen=True, kw_only=True):
    """A declared result: what was needed, what was reached, and the head digest before it."""

    passed: bool
    needed: int
    base: int
    digest: str = ""


class SheetResult(Struct, frozen=True, kw_only=True):
    """A declared sheet: what became of every line, `needed` of `base`, and the head before it."""

    outcomes: tuple[str, ...]
    needed: int
    base: int
    digest: str = ""


class Subject(Struct, frozen=True, kw_only=True):
    """What a vote is about. `of` is the id of a series, amendment, election or proposal."""

    kind: SubjectKind
    of: str = ""
    part: str = ""


THE_DRAFT = Subject(kind=SubjectKind.DRAFT)
A_MOTION = Subject(kind=SubjectKind.MOTION)
# These are taken under an item without being a vote on its text.
BESIDE_THE_DRAFT = frozenset({SubjectKind.CONFIRMATION, SubjectKind.RELIEF, SubjectKind.MOTION})
STANDALONE = BESIDE_THE_DRAFT | {SubjectKind.DRAFT}


class VoteText(Struct, frozen=True, kw_only=True):
    """A version of a document that a vote is on: ids and numbers, never its words.

    `item` is the item decided, `version` the version's id and `number` what people call it.
    `readers` may know of a restricted document; without them everybody may. `unopened`: no
    delegate opened it before the vote. `newer` is the number of a version issued during the vote.
    """

    item: str
    document: int
    version: int
    number: int
    annex: bool = False
    readers: tuple[str, ...] | None = None
    unopened: bool = False
    newer: int | None = None
    withdrawn: bool = False


class Remedy(StrEnum):
    """How the chair restores a lost quorum: by waiting, or by a new roll call."""

    WAIT = "wait"
    ROLL_CALL = "roll_call"


class Halt(Struct, frozen=True, kw_only=True):
    """The quorum was lost while a vote was open; `seconds` is what the vote goes on with."""

    at: int
    present: int
    needed: int
    seconds: int
    remedy: Remedy | None = None
    continued_at: int | None = None


class Turnover(Struct, frozen=True):
    """How many voters had left, and how many others had come, when a vote ended."""

    number: int  # of the event that ended it
    left: int
    came: int


class Vote(Struct, frozen=True, kw_only=True):
    """One vote from preparing to declaring; a repeat is a new vote that names the old one.

    A personnel ballot has a `sheet`, and `limits`: what rules say from how many on somebody may
    resign, and from how many dismissal is submitted.
    """

    id: str
    room: str
    item: str | None
    title: str
    form: Form
    rule: Rule
    seconds: int
    visibility: Visibility = Visibility.LIVE
    names_shown: bool = True  # how each voted may be seen after declaring
    stage: VoteStage = VoteStage.PREPARED
    about: Subject | None = None  # a sheet has none, nor have many votes of earlier releases
    repeats: str | None = None
    repeated_by: str | None = None
    repeat_reason: str = ""  # why a matter that had a result was voted on again
    prepared_at: int = 0
    ready: dict[str, int] = {}
    left: int = 0  # on its clock when it was last interrupted
    opened_at: int | None = None
    resumed_at: int | None = None  # when the chair last let it go on
    closes_at: int | None = None
    closed_at: int | None = None
    closed_by: str = ""  # hand, clock, count
    interrupted_at: int | None = None  # the hub was away, or the quorum lost, while it was open
    halts: tuple[Halt, ...] = ()
    turnover: Turnover | None = None  # if it was halted, or somebody left
    frozen: Frozen | None = None
    ballots: dict[str, Press] = {}
    given: dict[str, Given] = {}
    corrections: dict[str, Correction] = {}
    entry: Entry | None = None
    paper_entries: dict[str, Counted] = {}  # blind, by who entered them
    entered_at: dict[str, int] = {}  # of blind entries, those of sheets too
    hands: dict[str, Counted] = {}  # as remote rooms have counted them
    cut_off: tuple[str, ...] = ()  # when it ended, with a ballot or without
    cut_off_unknown: bool = False  # the hub could not tell, so `cut_off` is who may have been
    unreported: tuple[str, ...] = ()  # remote rooms whose hands the confirmed count lacks
    tally: Tally | None = None
    proof: str = ""
    result: Result | None = None
    sheet: Sheet | None = None
    limits: tuple[Rule, ...] = ()
    election: str | None = None
    committee: Committee | None = None  # who counts, as of the opening
    sheet_entries: dict[str, SheetTally] = {}
    sheet_tally: SheetTally | None = None
    sheet_result: SheetResult | None = None
    declared_at: int | None = None
    annulled_at: int | None = None
    annulled_event: int = 0  # its number, since events may share a moment
    annulled_from: VoteStage | None = None
    box_lost: bool = False  # annulled because the secret box could not be opened
    box_discarded: bool = False  # its ballots were deleted after the journal lost events
    reason: str = ""
    verifiable: bool = False
    box: VoteBox | None = None
    texts: tuple[VoteText, ...] = ()
    texts_event: int = 0  # the number of the event that recorded them

    def ran_during(self, outage_at: int) -> bool:
        """Return whether an outage reached into the time since it was opened, or last went on."""
        return outage_at > (self.resumed_at or self.opened_at or outage_at)

    def is_about(self, *kinds: SubjectKind) -> bool:
        """Return whether the vote states a subject of one of these kinds."""
        return self.about is not None and self.about.kind in kinds

    @property
    def is_standalone(self) -> bool:
        """Whether it is on something other than procedure, the agenda, an amendment or a series."""
        return self.about is None or self.about.kind in STANDALONE

    @property
    def unissued(self) -> int:
        """How many were present at a verifiable vote and got no ballot."""
        return self.frozen.present - len(self.box.voters) if self.frozen and self.box else 0

    @property
    def halt(self) -> Halt | None:
        """The loss of the quorum after which the vote has neither gone on nor ended."""
        if not self.halts or self.stage in (VoteStage.DECLARED, VoteStage.ANNULLED):
            return None
        return self.halts[-1] if self.halts[-1].continued_at is None else None

    @property
    def is_counted(self) -> bool:
        """Whether the ballots are counted, and the count stands."""
        return self.tally is not None or self.sheet_tally is not None
