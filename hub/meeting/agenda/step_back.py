"""The next item, a prepared vote and a break can be taken back while nothing is built on them.

They are kept apart from the floor's acts (`undoable.py`): in older journals a call is taken back
after a vote was prepared.
"""

from msgspec.structs import replace

from hub.meeting.base import HALL, SECOND, Event, Stamp
from hub.meeting.speaking.speakers import floor_for_item
from hub.meeting.state.course_state import StepBack
from hub.meeting.state.meeting import Meeting, Undoable
from hub.meeting.state.privacy_state import Privacy
from hub.meeting.votes.votes import with_vote

ON_ITEMS = frozenset({"ItemStarted", "ItemFinished"})
STEPS = ON_ITEMS | {"VotePrepared", "SittingSuspended"}


def with_step_back(before: Meeting, event: Event, stamp: Stamp, after: Meeting) -> Meeting:
    """Return the meeting after an event, remembering the way back if there is one."""
    action = type(event).__name__
    if action not in STEPS:
        return after
    room = getattr(event, "room", HALL)
    last = before.steps_back.get(room)
    one_act = last and (last.act, action) == ("ItemFinished", "ItemStarted")
    if last and one_act and (last.number, last.after.at) == (before.number, stamp.at):
        before = last.before
    until = stamp.at + after.settings.undo * SECOND
    # Without their own memories, or every earlier state would be kept through them.
    then, now = (replace(meeting, steps_back={}, privacy=Privacy()) for meeting in (before, after))
    kept = StepBack(stamp.number, action, until, stamp.actor, then, now)
    return replace(after, steps_back={**after.steps_back, room: kept})


def step_back(meeting: Meeting, room: str) -> StepBack | None:
    """Return a room's last step, if all that it changed is as it left it."""
    kept, here = meeting.steps_back.get(room), meeting.rooms[room]
    if kept is None or (here.undoable and here.undoable.number > kept.number):
        return None
    then, vote = kept.after, meeting.votes.get(here.vote or "")
    pieces = ("items", "sittings", "elections")
    untouched = all(getattr(meeting, name) is getattr(then, name) for name in pieces)
    same_vote = vote is None or (vote.id in then.votes and vote.stage is then.votes[vote.id].stage)
    return kept if untouched and same_vote and here.speech == then.rooms[room].speech else None


def speech_ended_by(kept: StepBack, room: str) -> Undoable | None:
    """Return how the floor stood, if going on to another item has ended a speech."""
    floor = kept.before.rooms[room].undoable
    ended = ("SpeechEnded", kept.before.number, kept.after.at)
    return floor if floor and (floor.act, floor.number, floor.at) == ended else None


def with_item_before(meeting: Meeting, room: str, before: Meeting) -> Meeting:
    """Return the meeting with the earlier item under way as if it had run on, and its queue."""
    was = before.rooms[room]
    procedure = replace(meeting.procedure, discussed=before.procedure.discussed)
    meeting = replace(meeting, items=before.items, procedure=procedure)
    meeting = floor_for_item(meeting, room, was.item)
    return meeting.with_room(
        room, registration=was.registration, debate=was.debate, left_behind=was.left_behind
    )


def with_vote_before(meeting: Meeting, room: str, kept: StepBack) -> Meeting:
    """Return the meeting with the earlier vote before the room; the prepared one is put away."""
    repeats = meeting.votes[str(kept.number)].repeats
    if repeats:
        meeting = with_vote(meeting, repeats, repeated_by=None)
    meeting = replace(meeting, elections=kept.before.elections)
    return meeting.with_room(room, vote=kept.before.rooms[room].vote)
