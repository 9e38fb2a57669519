"""The shapes of a vote, a ballot and a result, as screens may see them."""

from hub.meeting.kinds import (
    Base,
    Choice,
    Form,
    ResultStatus,
    SubjectKind,
    Unreached,
    Visibility,
    VoteKind,
    VoteStage,
)
from hub.meeting.personnel.sheet_shapes import SheetEntriesShape, SheetResultShape, SheetShape
from hub.meeting.shape import Shape
from hub.meeting.votes.progress_shapes import CountShape, HaltShape


class TallyShape(Shape, frozen=True):
    """Counts by choice."""

    in_favour: int
    against: int
    abstain: int
    not_voted: int
    invalid: int | None = None


class EntryShape(Shape, frozen=True):
    """A count of hands or of paper ballots as one person entered it; `id` is what is confirmed."""

    id: str
    in_favour: int
    against: int
    abstain: int
    issued: int
    returned: int
    invalid: int
    entered_by: str
    confirmed_by: str | None = None


class RoomHandsShape(Shape, frozen=True):
    """Hands as they were counted in a remote room."""

    vote: str
    in_favour: int
    against: int
    abstain: int


class RuleShape(Shape, frozen=True):
    """The rule a vote is decided by; without a name the catalogue calls it `words.rule.<id>`.

    `cited` is the citation with a placeholder for each missing kind of act: `{law} 72/2025/QH15`.
    """

    id: str
    citation: str
    base: Base
    name: str | None = None
    effective_from: str | None = None
    cited: str | None = None
    article: str | None = None


class ResultShape(Shape, frozen=True):
    """A declared result; percentages in hundredths of a per cent, rounded half up."""

    passed: bool
    needed: int
    base: int
    percent_total: int
    percent_present: int
    digest: str


class CorrectionShape(Shape, frozen=True):
    """A spoken choice entered by the clerk, waiting for its second person."""

    id: str
    person: str
    choice: Choice
    reason: str
    entered_by: str
    confirmed_by: str | None = None


class SubjectShape(Shape, frozen=True):
    """The subject of a vote: a series or one `part` of it, an amendment, or the agenda."""

    kind: SubjectKind
    of: str | None = None
    part: str | None = None


class TextShape(Shape, frozen=True):
    """A draft or `annex` that a vote is on: the id of its `version`, and that version's `number`.

    `newer` is the number of a version issued during the vote, and `last_voted` that of another
    version at the previous vote. `unopened`: no delegate opened it before the vote.
    """

    item: str
    version: int
    number: int
    annex: bool | None = None
    newer: int | None = None
    withdrawn: bool | None = None
    unopened: bool | None = None
    last_voted: int | None = None


class StandingShape(Shape, frozen=True):
    """A result, declared at `at`, that stands on the matter of another vote.

    If either vote is on a list, `items` are the drafts that it stands for. A ballot on persons has
    no figures here, nor has a vote of a closed sitting: this is shown and read to the hall.
    The wall gets a `title` if the result is not on the draft of the item that it shows.
    """

    at: int
    title: str | None = None
    items: tuple[str, ...] | None = None
    texts: tuple[TextShape, ...] | None = None
    passed: bool | None = None
    in_favour: int | None = None
    base: int | None = None


class HandsAfarShape(Shape, frozen=True):
    """Where hands are to be counted: how many in the hall and in each remote room.

    `home` is what was pressed on own devices, `missing` who has not pressed there. `settled`: the
    sums of all places were entered, so nothing is added or waited for.
    """

    settled: bool
    in_hall: int
    rooms: dict[str, int]
    missing: tuple[str, ...]
    home: RoomHandsShape | None = None


class AdoptedShape(Shape, frozen=True):
    """An amendment of the part `proceedings`; `private`: it was adopted in a closed sitting."""

    id: str
    private: bool | None = None


class VotePart(Shape, frozen=True):
    """Part `vote`: the room's vote from prepared to declared or annulled.

    `kind` says what it decides.
    `private`: held in a closed sitting. `left`: what an interrupted clock stands at (µs).
    Until it opens, `total`, `present`, `quorum` and `needed` of `base` are what they are now; from
    then on they are frozen. `absent` are all who are not present; `shut_out` of them had come and
    were shut out by a closed sitting.
    `pressed` counts ballots. Where these eyes may know: `voted` lists
    people (always 1, so that a changed choice shows nothing), `choices` and `tally` how it stands.
    While `interrupted_at` is there no ballot is taken and no clock runs; with `halt` the cause is
    a lost quorum, and `continued_at` says when the vote went on after one.
    `departed` of those `present` at the opening had left when the vote ended.

    The box of a `verifiable` vote is in the part `box`. `unissued` of those present got no ballot
    in it; `not_voted` includes them. It also includes those in `unreached`, whom
    `unreached_people` names in a named vote. Until the result is declared, the desk gets
    `unreached_decide` if they could change the outcome.
    Once declared, the vote `replaces` these earlier results on its matter, for `repeat_reason`.
    While it is prepared, and once it is annulled, `standing` has the results that count, by vote.
    A final vote is on its `texts` as changed by `amendments`. A vote that is over is `left_behind`
    once an item or a later speech has ended; screens do not return to it.
    """

    id: str
    title: str
    form: Form
    stage: VoteStage
    rule: RuleShape
    seconds: int
    visibility: Visibility
    alarm_s: int
    total: int
    present: int
    absent: int
    base: int
    needed: int
    quorum: int
    pressed: int
    item: str | None = None
    about: SubjectShape | None = None
    repeats: str | None = None
    repeated_by: str | None = None
    replaces: tuple[str, ...] | None = None
    standing: dict[str, StandingShape] | None = None
    repeat_reason: str | None = None
    opened_at: int | None = None
    closes_at: int | None = None
    closed_at: int | None = None
    closed_by: str | None = None
    declared_at: int | None = None
    annulled_at: int | None = None
    interrupted_at: int | None = None
    continued_at: int | None = None
    halt: HaltShape | None = None
    count: CountShape | None = None
    roll: tuple[str, ...] | None = None
    shut_out: int | None = None
    ready: dict[str, int] | None = None
    voted: dict[str, int] | None = None
    choices: dict[str, Choice] | None = None
    corrected: tuple[str, ...] | None = None
    corrections: dict[str, CorrectionShape] | None = None
    tally: TallyShape | None = None
    entry: EntryShape | None = None
    hands: dict[str, RoomHandsShape] | None = None
    afar: HandsAfarShape | None = None
    result: ResultShape | None = None
    sheet: SheetShape | None = None
    sheet_result: SheetResultShape | None = None
    sheet_entries: SheetEntriesShape | None = None
    committee: tuple[str, ...] | None = None
    box_lost: bool | None = None
    reason: str | None = None
    left: int | None = None
    texts: tuple[TextShape, ...] | None = None
    private: bool | None = None
    verifiable: bool | None = None
    unissued: int | None = None
    departed: int | None = None
    amendments: tuple[AdoptedShape, ...] | None = None
    left_behind: bool | None = None
    unreached: dict[Unreached, int] | None = None
    unreached_people: dict[str, Unreached] | None = None
    unreached_decide: bool | None = None
    kind: VoteKind | None = None


class PastVoteShape(Shape, frozen=True):
    """A vote that is over, as the record lists it; `private`: held in a closed sitting.

    `status` is given if the votes in `replaced_by` have replaced the result, wholly or in part.
    An annulled result has `declared_at`, and in `standing` the results that count instead.
    """

    id: str
    title: str
    form: Form
    stage: VoteStage
    at: int
    item: str | None = None
    tally: TallyShape | None = None
    result: ResultShape | None = None
    about: SubjectShape | None = None
    repeats: str | None = None
    repeated_by: str | None = None
    status: ResultStatus | None = None
    replaced_by: tuple[str, ...] | None = None
    replaces: tuple[str, ...] | None = None
    declared_at: int | None = None
    standing: dict[str, StandingShape] | None = None
    repeat_reason: str | None = None
    sheet: SheetShape | None = None
    sheet_result: SheetResultShape | None = None
    box_lost: bool | None = None
    reason: str | None = None
    rule: RuleShape | None = None
    texts: tuple[TextShape, ...] | None = None
    private: bool | None = None
    verifiable: bool | None = None
    unissued: int | None = None
    amendments: tuple[AdoptedShape, ...] | None = None
    unreached: dict[Unreached, int] | None = None
    kind: VoteKind | None = None


class VotesPart(Shape, frozen=True):
    """Part `votes`: the declared and annulled votes of the session."""

    votes: dict[str, PastVoteShape]
    order: tuple[str, ...]


class BallotShape(Shape, frozen=True):
    """My ballot: in a named vote `choice`; in a secret one only that it is in the box."""

    vote: str
    number: int
    at: int
    changes: int
    choice: Choice | None = None


class PastBallotShape(Shape, frozen=True):
    """What I did in a vote that is over and had me on its roll; of a secret one only `cast`.

    `cut_off`: I cast nothing, and my device had no connection when the vote ended.
    """

    cast: bool
    choice: Choice | None = None
    at: int | None = None
    changed: bool | None = None
    cut_off: bool | None = None


class PreparingShape(Shape, frozen=True):
    """What a vote can be prepared with: the rules in force, and what the council has settled.

    `quorum`: without one no vote is opened; `continue_s` is what an interrupted vote gets,
    `sheet_s` how long a personnel ballot lasts; `committee`: without one no paper sheet is opened.
    `by_age`: a tie in an election can be decided by age. `verifiable`: a secret vote may be.
    """

    rules: dict[str, RuleShape]
    order: tuple[str, ...]
    seconds: int
    continue_s: int
    visibility: Visibility
    secret: bool
    sheet_s: int
    quorum: bool
    committee: bool
    by_age: bool | None = None
    verifiable: bool | None = None
