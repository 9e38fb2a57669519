"""A usual next step, and the place somebody presides at when it is offered."""

from typing import NamedTuple

from hub.meeting.base import Command
from hub.meeting.kinds import StepKind
from hub.meeting.state.meeting import Item, Meeting


class Step(NamedTuple):
    """What is usual next: the command that does it; without one the desk asks something first."""

    kind: StepKind
    item: str
    command: Command | None = None
    of: str | None = None
    vote: str | None = None


class Place(NamedTuple):
    """Where somebody presides, and what is under way there."""

    meeting: Meeting
    room: str
    item: Item
