"""The part of the views that only the desk needs, put together from its subjects."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import to_builtins

from hub.meeting.agenda.advice_shapes import AheadShape, StepShape
from hub.meeting.agenda.agenda_tree import belongs
from hub.meeting.agenda.guidance import next_steps
from hub.meeting.agenda.onwards import ahead, turn_of_groups, waiting
from hub.meeting.agenda.progress import progress, undecided_drafts
from hub.meeting.agenda.purposes import Purpose
from hub.meeting.base import HALL
from hub.meeting.personnel.sheet_views import committee_shape
from hub.meeting.shapes import DeskPart
from hub.meeting.sitting.copies import copies_shape
from hub.meeting.sitting.hours import clock_shape
from hub.meeting.speaking.calling import away
from hub.meeting.speaking.floor_shapes import (
    groups_speaking,
    not_spoken,
    skipped_requests,
    speaking_times,
    undo_shape,
)
from hub.meeting.votes.series import in_lists
from hub.meeting.votes.vote_views import preparing

if TYPE_CHECKING:
    from hub.meeting.agenda.steps import Step
    from hub.meeting.base import Command
    from hub.meeting.state.meeting import Meeting


def desk_part(meeting: Meeting, place: str) -> DeskPart:
    steps = [_step(step) for step in next_steps(meeting, place)]
    return DeskPart(
        speaking=speaking_times(meeting),
        groups_speaking=groups_speaking(meeting),
        not_spoken=not_spoken(meeting),
        preparing=preparing(meeting),
        skipped=skipped_requests(meeting, place),
        undo=undo_shape(meeting, place),
        copies=copies_shape(meeting),
        clock=clock_shape(meeting),
        step=steps[0] if steps else None,
        ahead=_ahead(meeting, place, steps[1:]),
        committee=committee_shape(meeting),
    )


def _ahead(meeting: Meeting, place: str, steps: list[StepShape]) -> AheadShape:
    now = progress(meeting)
    items = (*turn_of_groups(meeting), *waiting(meeting))
    minutes = (key for key, purpose in now.purposes.items() if purpose is Purpose.MINUTES)
    listed = set(in_lists(meeting))
    return AheadShape(
        steps=tuple(steps),
        items=tuple(item.id for item in ahead(meeting, place)),
        in_groups=tuple(dict.fromkeys(one.id for one in items if not belongs(meeting, one, HALL))),
        away=away(meeting, place),
        owed=meeting.rooms[place].item in now.owed,
        minutes=next((key for key in minutes if key in now.owed), None),
        drafts=tuple(key for key in undecided_drafts(meeting) if key not in listed) or None,
    )


def _step(step: Step) -> StepShape:
    return StepShape(step.kind, step.item, _asked(step.command), step.of, step.vote)


def _asked(command: Command | None) -> dict[str, Any] | None:
    """Return a command as it is asked: what is left out is left out, a patch can't say nothing."""
    if command is None:
        return None
    said: dict[str, Any] = to_builtins(command)
    return {name: value for name, value in said.items() if value is not None}
