"""The shapes of the parts that screens receive. `views.py` decides who may see them.

Empty parts and None fields are not sent. Lists are objects keyed by id, with an `order` beside
them. Times are integer microseconds on the hub's clock. So are durations, unless the name ends in
`_s` (seconds).
"""

from hub.meeting.agenda.advice_shapes import AheadShape, StepShape
from hub.meeting.kinds import AttendanceKind, ItemKind, ItemStage, Mark, SceneKind, Stage, VoteStage
from hub.meeting.people import Sex
from hub.meeting.personnel.sheet_shapes import CommitteeShape
from hub.meeting.rules.citations import CitationShape
from hub.meeting.shape import Shape
from hub.meeting.speaking.speech_shapes import QueueShape, SpokenShape, UndoShape
from hub.meeting.state.host_state import Host
from hub.meeting.state.hour_state import ClockShape, HourShape
from hub.meeting.state.loss_state import LossEffect
from hub.meeting.votes.vote_shapes import PreparingShape, StandingShape, VotePart


class SittingShape(Shape, frozen=True):
    """A sitting as screens show it: `closed` means in private, by its `stage` it is over."""

    id: str
    title: str
    starts: str
    ends: str
    stage: Stage
    closed: bool
    opened_at: int | None = None
    closed_at: int | None = None
    resumes_at: int | None = None


class RoomShape(Shape, frozen=True):
    """A room and who presides there."""

    id: str
    name: str
    kind: str
    presiding: str | None = None
    joins: str | None = None


class SessionPart(Shape, frozen=True):
    """Part `session`: the session's details, sittings and rooms.

    `sitting` is the id of the open or suspended sitting, otherwise of the last one held; check its
    `stage`. `hidden` is true while a closed sitting excludes this viewer, and all other parts are
    then empty. `mark` is present for a demonstration or a rehearsal, and `demonstration` is true
    for the former. `hours` lists clock corrections; it is absent if there have been none.
    `host` names the bodies that meet; it is absent in the council's session.
    """

    name: str
    council: str
    term: str
    number: str
    kind: str
    venue: str
    starts: str
    ends: str
    stage: Stage
    demonstration: bool
    hidden: bool
    sittings: dict[str, SittingShape]
    order: tuple[str, ...]
    rooms: dict[str, RoomShape]
    sitting: str | None = None
    simulation: bool | None = None
    mark: Mark | None = None
    citations: dict[str, CitationShape] | None = None
    hours: tuple[HourShape, ...] | None = None
    host: Host | None = None


class ItemShape(Shape, frozen=True):
    """An agenda item; while it is under way its used time is `used` + (now - `started_at`).

    `unvoted`: finished without its vote. `decided`: not begun, and decided already, as in a list.
    `rejected`: the result that stands on its draft is a rejection.
    `handed_out`: a paper that is only read, not presented.
    """

    id: str
    title: str
    kind: ItemKind
    stage: ItemStage
    presenter: str
    minutes: int
    sitting: str
    resolution: str
    used: int
    depth: int
    parent: str | None = None
    started_at: int | None = None
    reason: str | None = None
    unvoted: bool | None = None
    decided: bool | None = None
    handed_out: bool | None = None
    rejected: bool | None = None


class AgendaPart(Shape, frozen=True):
    """Part `agenda`: the items in order. `under_way` is the room's item, `next` what follows it.

    The time budget (microseconds) leaves to the screen only what depends on the present moment:
    ran = `run_used` + (now - `run_since` while it runs); how far behind the sitting is = `delay` +
    max(0, ran - `run_planned`); its end = now (or when it resumes) + max(0, `run_planned` - ran) +
    `rest`. `in_groups`: the hall waits while the groups discuss.
    """

    items: dict[str, ItemShape]
    order: tuple[str, ...]
    delay: int
    rest: int
    run_planned: int
    run_used: int
    under_way: str | None = None
    next: str | None = None
    run_since: int | None = None
    in_groups: bool | None = None


class PersonShape(Shape, frozen=True):
    """A person on the list; delegates in office have `mandate`, unless they are `suspended`."""

    id: str
    name: str
    mandate: bool
    title: str
    room: str
    group: str | None = None
    seat: str | None = None
    represents: str | None = None
    sex: Sex | None = None
    suspended: bool | None = None


class PeoplePart(Shape, frozen=True):
    """Part `people`: everybody by given name, the groups, and what tells namesakes `apart`."""

    people: dict[str, PersonShape]
    order: tuple[str, ...]
    groups: dict[str, str]
    apart: dict[str, str] | None = None


class SeatShape(Shape, frozen=True):
    """A seat of the hall's plan, stage at the top."""

    id: str
    label: str
    x: float
    y: float
    section: str
    person: str | None = None


class PlanPart(Shape, frozen=True):
    """Part `plan`: the seats of the hall."""

    width: float
    height: float
    seats: dict[str, SeatShape]


class AttendanceShape(Shape, frozen=True):
    """How one person attends; `at` when that was recorded, `how` by tablet, card or clerk."""

    kind: AttendanceKind
    at: int
    room: str
    how: str
    reason: str | None = None


class ScenePart(Shape, frozen=True):
    """Part `scene`: which scene the hall displays show. Other parts supply most of its content.

    `next_person` is the next speaker and `next_item` the next agenda item. `resumes_at` is the
    planned end of a break. `annulled` is true if the room's vote or any earlier result has just
    been annulled. `annulled_title` is then its question, `annulled_item` the agenda item that it
    was on, and `standing` has the results that count instead, by vote.
    `since` is when the desk last changed the scene of a verifiable vote: its trackers start anew.
    """

    kind: SceneKind
    follow: bool
    style: str
    text: str
    vote: VotePart | None = None
    summary: str | None = None
    next_person: str | None = None
    next_item: str | None = None
    annulled: bool | None = None
    annulled_title: str | None = None
    annulled_item: str | None = None
    standing: dict[str, StandingShape] | None = None
    resumes_at: int | None = None
    since: int | None = None


class NoticeShape(Shape, frozen=True):
    """A call or a message."""

    id: str
    kind: str
    sender: str
    text: str
    at: int
    to: tuple[str, ...]
    group: str | None = None
    answered_by: str | None = None


class NoticesPart(Shape, frozen=True):
    """Part `notices` of the desk: calls and messages, newest last."""

    notices: dict[str, NoticeShape]
    order: tuple[str, ...]


class ScreenShape(Shape, frozen=True):
    """A screen the hub knows of: `link` is live, slow or lost."""

    person: str
    kind: str
    link: str
    since: int


class CopiesShape(Shape, frozen=True):
    """Whether the record is on two disks and since when; if not, who chose to continue and why."""

    two: bool
    since: int
    by: str | None = None
    reason: str | None = None


class LostVoteShape(Shape, frozen=True):
    """A vote that a loss touched. One that is gone from a closed sitting has no `title`.

    `stage` and `passed` say how far it had come, and are absent if that is unknown. `ballots` are
    gone. A held vote is annulled when the chair goes on, unless it `may_continue`. The result of
    an `unboxed` vote stands, but cannot be recounted.
    """

    effect: LossEffect
    ballots: int
    vote: str | None = None
    title: str | None = None
    stage: VoteStage | None = None
    passed: bool | None = None
    may_continue: bool | None = None
    unboxed: bool | None = None


class LossShape(Shape, frozen=True):
    """The journal lost events up to the time `until`, and `AcceptLoss` with `number` is awaited.

    `restored`: the events known to be lost were put back. Unless `certain`, more may be missing.
    """

    number: int
    until: int
    restored: bool
    certain: bool
    votes: tuple[LostVoteShape, ...]


class DeskPart(Shape, frozen=True):
    """Part `desk`: what only the desk needs.

    `not_spoken` are the delegates in office who have had no turn yet in the session; `skipped` the
    requests passed over on the item under way, which can be called again.
    """

    speaking: dict[str, SpokenShape]
    groups_speaking: dict[str, SpokenShape]
    not_spoken: tuple[str, ...]
    preparing: PreparingShape
    skipped: dict[str, QueueShape]
    undo: UndoShape | None = None
    copies: CopiesShape | None = None
    loss: LossShape | None = None
    clock: ClockShape | None = None
    step: StepShape | None = None
    ahead: AheadShape | None = None
    committee: CommitteeShape | None = None
