"""Build the `desk` part."""

from typing import Any

from msgspec import to_builtins

from hub.meeting.agenda.advice_shapes import AheadShape, StepShape
from hub.meeting.agenda.agenda_tree import belongs
from hub.meeting.agenda.confirmations import unconfirmed
from hub.meeting.agenda.guidance import next_steps
from hub.meeting.agenda.next_items import ahead, turn_of_groups, waiting
from hub.meeting.agenda.progress import ballot_item, failed_programme, progress, undecided_drafts
from hub.meeting.agenda.purposes import Purpose
from hub.meeting.agenda.steps import Step
from hub.meeting.base import HALL, Command
from hub.meeting.conditions import has_begun
from hub.meeting.media.gates import excluded
from hub.meeting.personnel.offices import parse_posts
from hub.meeting.personnel.sheet_views import committee_shape
from hub.meeting.shapes import DeskPart
from hub.meeting.sitting.discussion import group_rooms
from hub.meeting.sitting.hours import clock_shape
from hub.meeting.sitting.presidium import presides_unelected
from hub.meeting.sitting.standby import copies_shape
from hub.meeting.speaking.availability import away
from hub.meeting.speaking.floor_shapes import (
    groups_speaking,
    not_spoken,
    skipped_requests,
    speaking_times,
    undo_shape,
)
from hub.meeting.state.election_state import Post
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.loss_views import loss_shape
from hub.meeting.votes.series import in_lists
from hub.meeting.votes.vote_views import preparing


def desk_part(meeting: Meeting, room: str) -> DeskPart:
    steps = [_step(step) for step in next_steps(meeting, room)]
    return DeskPart(
        speaking=speaking_times(meeting),
        groups_speaking=groups_speaking(meeting),
        not_spoken=not_spoken(meeting),
        preparing=preparing(meeting),
        skipped=skipped_requests(meeting, room),
        undo=undo_shape(meeting, room),
        copies=copies_shape(meeting),
        loss=loss_shape(meeting),
        clock=clock_shape(meeting),
        step=steps[0] if steps else None,
        ahead=_ahead(meeting, room, steps[1:]),
        committee=committee_shape(meeting),
    )


def _ahead(meeting: Meeting, room: str, steps: list[StepShape]) -> AheadShape:
    current = progress(meeting)
    items = (*turn_of_groups(meeting), *waiting(meeting)) if group_rooms(meeting) else ()
    minutes = (key for key, purpose in current.purposes.items() if purpose is Purpose.MINUTES)
    listed = set(in_lists(meeting))
    failed = failed_programme(meeting)
    return AheadShape(
        steps=tuple(steps),
        items=tuple(item.id for item in ahead(meeting, room)),
        in_groups=tuple(
            dict.fromkeys(item.id for item in items if not belongs(meeting, item, HALL))
        ),
        away=away(meeting, room),
        owed=meeting.rooms[room].item in current.owed,
        minutes=next((key for key in minutes if key in current.owed), None),
        drafts=tuple(key for key in undecided_drafts(meeting) if key not in listed) or None,
        failed_programme=failed.id if failed else None,
        opening_vote=_opening_vote(meeting, room),
        excluded=tuple(party.key for party in excluded(meeting)) or None,
        posts=_posts(meeting, room) or None,
        unconfirmed=tuple(dict.fromkeys(each.election for each in unconfirmed(meeting))) or None,
        chair_annulled=(room == HALL and presides_unelected(meeting)) or None,
    )


def _posts(meeting: Meeting, room: str) -> tuple[Post, ...]:
    item = meeting.items.get(ballot_item(progress(meeting), meeting.rooms[room].item or ""))
    return parse_posts(item.title) if item else ()


def _opening_vote(meeting: Meeting, room: str) -> str | None:
    """Return the first item if it adopts the programme, so that no item is taken out of turn."""
    if not meeting.settings.open_with_programme or room != HALL or has_begun(meeting):
        return None
    first = next(iter(meeting.agenda), "")
    adopts = progress(meeting).purposes.get(first) is Purpose.PROGRAMME
    return first if adopts else None


def _step(step: Step) -> StepShape:
    return StepShape(step.kind, step.item, _command_json(step.command), step.of, step.vote)


def _command_json(command: Command | None) -> dict[str, Any] | None:
    """Serialize a command without its None fields: in a merge patch, null means deletion."""
    if command is None:
        return None
    fields: dict[str, Any] = to_builtins(command)
    return {name: value for name, value in fields.items() if value is not None}
