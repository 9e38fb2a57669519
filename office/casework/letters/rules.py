"""The classes of letter, the steps that each may take, and the limits that the steps start.

The council only passes the letter on, monitors the answer, evaluates it and tells the writer.
"""

from datetime import date
from enum import StrEnum, auto
from typing import Protocol

from hub.errors import UserError
from office.casework.letters.tables import Letter

CROWD = 5  # people, from whom on a letter needs representatives


class Kind(StrEnum):
    COMPLAINT = auto()
    DENUNCIATION = auto()
    FEEDBACK = auto()
    MIXED = auto()


class Source(StrEnum):
    POST = auto()
    COUNTER = auto()
    RECEPTION = auto()
    FORWARDED = auto()
    ONLINE = auto()
    UNKNOWN = auto()


class Eligibility(StrEnum):
    ELIGIBLE = auto()
    ANONYMOUS = auto()
    UNSIGNED = auto()
    COPIED = auto()  # sent to many, the competent body among them
    SETTLED = auto()
    ILLEGIBLE = auto()


class Relation(StrEnum):
    DUPLICATE = auto()
    REPEAT = auto()


class Originals(StrEnum):
    NONE = auto()
    HELD = auto()
    RETURNED = auto()


class State(StrEnum):
    RECEIVED = auto()
    MONITORING = auto()
    ANSWERED = auto()
    EVALUATED = auto()
    TOLD = auto()
    CLOSED = auto()


class Act(StrEnum):
    """The steps that a letter can take. None decides it: that is for the competent body."""

    TRANSFER = auto()
    GUIDE = auto()
    RETURN = auto()
    FILE = auto()
    URGE = auto()
    ANSWER = auto()
    ACCEPT = auto()
    OBJECT = auto()
    TELL = auto()
    CLOSE = auto()
    REOPEN = auto()
    SUSPEND = auto()  # these two record the competent body's decisions
    RESUME = auto()
    HAND_BACK = auto()  # the originals, in any state
    CORRECT = auto()  # an issued paper; the letter stays where it is


# A mixed letter may hold a denunciation.
PROTECTED = frozenset({Kind.DENUNCIATION, Kind.MIXED})
OUTCOMES = (Act.TRANSFER, Act.GUIDE, Act.RETURN, Act.FILE, Act.URGE)
TO_BODY = frozenset({Act.TRANSFER, Act.URGE, Act.OBJECT})
TO_WRITER = frozenset({Act.GUIDE, Act.RETURN, Act.TELL})
WITH_OFFICE = (State.RECEIVED, State.ANSWERED, State.EVALUATED, State.TOLD)

STEPS: dict[str, dict[Act, State]] = {
    State.RECEIVED: {
        Act.TRANSFER: State.MONITORING,
        Act.GUIDE: State.CLOSED,
        Act.RETURN: State.CLOSED,
        Act.FILE: State.CLOSED,
        Act.URGE: State.MONITORING,  # the competent body has the matter already
    },
    State.MONITORING: {
        Act.ANSWER: State.ANSWERED,
        Act.URGE: State.MONITORING,
        Act.TRANSFER: State.MONITORING,  # the first body was not the competent one
    },
    State.ANSWERED: {Act.ACCEPT: State.EVALUATED, Act.OBJECT: State.MONITORING},
    State.EVALUATED: {Act.TELL: State.TOLD, Act.CLOSE: State.CLOSED},
    State.TOLD: {Act.CLOSE: State.CLOSED},
    State.CLOSED: {Act.REOPEN: State.RECEIVED},
}

# For each class, the codes of the Office's limit to handle it and of the body's to answer.
_LIMITS = {
    Kind.COMPLAINT: ("complaint_handling", "complaint_settlement"),
    Kind.DENUNCIATION: ("denunciation_handling", "denunciation_answer"),
    Kind.FEEDBACK: ("feedback_handling", "feedback_answer"),
    Kind.MIXED: ("denunciation_handling", "feedback_answer"),  # the shortest that may apply
}


class HasDeadline(Protocol):
    """A letter, or a line of another register that was joined with its letter."""

    @property
    def state(self) -> str | None: ...

    @property
    def due(self) -> date | None: ...


def awaits_signature(letter: Letter) -> bool:
    lacking = Eligibility.UNSIGNED, Eligibility.ANONYMOUS
    return letter.source == Source.ONLINE and letter.eligibility in lacking


def first_eligibility(source: str, name: str | bool) -> Eligibility:
    """Return the eligibility of a letter from another register. A web form has no signature."""
    if not name:
        return Eligibility.ANONYMOUS
    return Eligibility.UNSIGNED if source == Source.ONLINE else Eligibility.ELIGIBLE


def limit_of(kind: str, state: str) -> str | None:
    handling, answer = _LIMITS[Kind(kind)]
    running: dict[str, str] = {
        State.RECEIVED: handling,
        State.MONITORING: answer,
        State.ANSWERED: "result_to_citizen",
        State.EVALUATED: "result_to_citizen",
    }
    return running.get(state)


def starts_limit(state: str, action: Act) -> bool:
    """Return whether a step starts a new deadline.

    A reminder gives a late body no new time. Nor does accepting an answer: the time for telling the
    citizen runs from the day of the answer.
    """
    keeps_deadline = action in (Act.ACCEPT, Act.HAND_BACK, Act.SUSPEND, Act.RESUME)
    is_reminder = state == State.MONITORING and action == Act.URGE
    return not (keeps_deadline or is_reminder)


def is_suspended(letter: HasDeadline) -> bool:
    return letter.state == State.MONITORING and letter.due is None


def open_steps(letter: Letter) -> dict[Act, State]:
    """Return what may be done now, each with the state that it leads to."""
    state = State(letter.state)
    steps = STEPS[state]
    if is_suspended(letter):
        steps = {Act.RESUME: state} | {act: to for act, to in steps.items() if act != Act.URGE}
    elif state == State.MONITORING and letter.kind in (Kind.COMPLAINT, Kind.MIXED):
        steps = steps | {Act.SUSPEND: state}
    return steps | ({Act.HAND_BACK: state} if letter.originals == Originals.HELD else {})


def state_after(letter: Letter, action: Act) -> State:
    """Return the state to which a step leads. Refuse a step that is not open now."""
    if action not in (steps := open_steps(letter)):
        raise UserError("letters.moved_on")
    return steps[action]


def suggest_next_action(letter: Letter, today: date) -> Act | None:
    """Return the step that usually comes next. A person confirms it."""
    state = letter.state
    if state == State.RECEIVED:
        may_yet_sign = letter.eligibility == Eligibility.UNSIGNED and awaits_signature(letter)
        has_time = letter.due is not None and today < letter.due
        return None if may_yet_sign and has_time else _usual_outcome(letter)
    if state == State.CLOSED:
        return Act.HAND_BACK if letter.originals == Originals.HELD else None
    if is_suspended(letter):
        return Act.RESUME
    if state == State.MONITORING and letter.due is not None and letter.due < today:
        return Act.URGE
    if state == State.EVALUATED and letter.eligibility == Eligibility.ANONYMOUS:
        return Act.CLOSE
    return next(iter(STEPS[state]))


def _usual_outcome(letter: Letter) -> Act:
    if letter.eligibility != Eligibility.ELIGIBLE or letter.relation == Relation.DUPLICATE:
        return Act.FILE
    if letter.relation == Relation.REPEAT:
        return Act.URGE
    return Act.GUIDE if letter.kind == Kind.MIXED else Act.TRANSFER
