"""Works out how far a letter has really come, given what has become of its steps' papers."""

from collections.abc import Sequence
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import Connection, Select, select

from office.casework.letters.rules import TO_BODY, Act, State
from office.casework.letters.tables import steps
from office.kit.database.records import Record, fetch_all
from office.papers.outgoing.operations import State as PaperState
from office.papers.outgoing.tables import outgoing

VOID = (PaperState.ANNULLED, PaperState.RETURNED)
# Where a letter stands without the paper of such a step.
STATE_WITHOUT: dict[str, State] = {
    Act.TRANSFER: State.RECEIVED,
    Act.URGE: State.RECEIVED,
    Act.GUIDE: State.RECEIVED,
    Act.RETURN: State.RECEIVED,
    Act.FILE: State.RECEIVED,
    Act.OBJECT: State.ANSWERED,
    Act.TELL: State.EVALUATED,
}
_FOLLOW_UPS = (Act.SUSPEND, Act.RESUME, Act.HAND_BACK, Act.CLOSE, Act.CORRECT)


class StepState(Record, frozen=True):
    day: date
    act: str
    paper: int | None
    paper_state: str | None


class Progress(NamedTuple):
    state: str
    steps: tuple[tuple[date, str], ...]  # each with an `Act`, or "annulled"


def steps_of(connection: Connection, letter: int) -> Sequence[StepState]:
    query: Select[Any] = select(
        *steps.c["day", "act", "paper"], outgoing.c.state.label("paper_state")
    )
    query = query.outerjoin_from(steps, outgoing).where(steps.c.letter == letter)
    return fetch_all(connection, StepState, query.order_by(steps.c.id))


def deciding_step(taken: Sequence[StepState]) -> StepState | None:
    """Return the step whose paper put the letter into its present state.

    Reminders and `_FOLLOW_UPS` are skipped. Return None if the last other step has no paper.
    """
    last = None
    for step in taken:
        is_reminder = step.act == Act.URGE and last is not None and last.act in TO_BODY
        if not is_reminder and step.act not in _FOLLOW_UPS:
            last = step
    return last if last and last.act in STATE_WITHOUT else None


def progress_for_writer(connection: Connection, letter: int, state: str) -> Progress:
    """Return the state and the steps that the writer is shown.

    A step that sends something to a body counts only once its paper has a number.
    """
    taken, shown = steps_of(connection, letter), []
    for index, step in enumerate(taken):
        undone = deciding_step(taken[:index]) if step.act == Act.REOPEN else None
        if undone and undone.paper_state == PaperState.ANNULLED:
            shown.append((step.day, "annulled"))
        elif step.act != Act.CORRECT and _took_effect(step):
            shown.append((step.day, step.act))
    if (last := deciding_step(taken)) and last.act in TO_BODY and not _took_effect(last):
        state = STATE_WITHOUT[last.act]
    return Progress(state, tuple(shown))


def _took_effect(step: StepState) -> bool:
    """Return whether a step counts, given that its paper may be void or not yet numbered."""
    if step.paper_state in VOID:
        return step.act not in STATE_WITHOUT
    return not (step.act in TO_BODY and step.paper_state == PaperState.ENTERED)
