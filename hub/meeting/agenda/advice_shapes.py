"""The shapes of what the desk is advised, and of what a sitting has still before it."""

from __future__ import annotations

from typing import Any

from hub.meeting.kinds import StepKind
from hub.meeting.shape import Shape


class StepShape(Shape, frozen=True):
    """What is usual next on an item; without `command` the desk asks something first.

    `of` is the election, proposal, vote or other item that it concerns. With `vote` the council has
    agreed already, and that is only to be put down.
    """

    kind: StepKind
    item: str
    command: Any | None = None
    of: str | None = None
    vote: str | None = None


class AheadShape(Shape, frozen=True):
    """What a room has before it in this sitting.

    `steps` follow where the desk's `step` is passed over, then `items`, in the order of advice.
    `in_groups` are discussions not yet ended there. `owed`: the item under way lacks its vote.
    `minutes` is the item that has yet to adopt them. `away` wait or can be questioned, and are
    absent or shut out.
    """

    steps: tuple[StepShape, ...]
    items: tuple[str, ...]
    in_groups: tuple[str, ...]
    away: tuple[str, ...]
    owed: bool
    minutes: str | None = None
