"""How far the programme has come, and the last step through it that can be taken back."""

from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from hub.meeting.agenda.purposes import Purpose
    from hub.meeting.state.meeting import Meeting


class Progress(NamedTuple):
    """Of the items that decide something, those whose vote is `owed` and those `decided`."""

    owed: frozenset[str]
    decided: frozenset[str]
    purposes: dict[str, Purpose]
    voted_under: dict[str, str]
    reopened: frozenset[str] = frozenset()  # to be dealt with again, though a result may stand


class StepBack(NamedTuple):
    """An act named after its last event, and the meeting `before` its first and `after` that."""

    number: int
    act: str
    until: int
    actor: str
    before: Meeting
    after: Meeting
