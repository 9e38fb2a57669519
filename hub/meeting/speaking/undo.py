"""The desk takes back what it has just done: a call, a move, a passing over, more time, a scene.

Taking back is an event of its own; the journal keeps both. Whoever spoke before has the floor again
with the time the clock showed when it was taken, whoever was called waits in their old place, and
nothing that arrived in between is lost.
"""

from collections.abc import Callable
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.agenda.step_back import (
    ON_ITEMS,
    STEPS,
    speech_ended_by,
    step_back,
    with_item_before,
    with_vote_before,
)
from hub.meeting.base import HALL, SECOND, Command, CommandContext, Event, Stamp
from hub.meeting.conditions import require_open_sitting
from hub.meeting.kinds import MicrophoneMode, RequestKind, RequestStage
from hub.meeting.people import Role
from hub.meeting.questioning.question_stages import with_question
from hub.meeting.questioning.unanswered import left_unanswered
from hub.meeting.sitting.sittings import SittingResumed
from hub.meeting.speaking.clocks import lengthened, running, standing_still
from hub.meeting.speaking.floor import counted
from hub.meeting.speaking.microphones import MicrophoneCut, followed
from hub.meeting.speaking.queue import moved
from hub.meeting.speaking.speakers import (
    QUEUE_DESK,
    floor_people,
    out_of_queue,
    placed,
    refuse_second,
    with_request,
)
from hub.meeting.state.course_state import StepBack
from hub.meeting.state.meeting import Meeting, Request, Room, Speech, Undoable
from hub.meeting.votes.vote_results import VoteAnnulled

TAKEN_BACK = "Hoàn tác"  # a reason, in the language of the record
FLOOR_TAKEN = frozenset({"FloorGiven", "SpeechEnded", "SpeechPostponed"})
STAGE_SINCE = {"RequestMoved": RequestStage.WAITING, "RequestSkipped": RequestStage.SKIPPED}
GIVEN_UP = frozenset({RequestStage.WITHDRAWN, RequestStage.REJECTED, RequestStage.WRITTEN})
FLOOR_ACTS = FLOOR_TAKEN | STAGE_SINCE.keys() | {"SpeechExtended"}


class Undo(Command, frozen=True):
    """Take back the desk's last act, named by its number, while it can be; chair and secretary may.

    What a vote has been opened on since stands. The next item, a prepared vote and a break are
    taken back by whoever presides or did it.
    """

    allowed: ClassVar = QUEUE_DESK
    number: int

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        step = step_back(meeting, self.room)
        if step and step.number == self.number:
            return stepping_back(meeting, context, self.room, step)
        room = meeting.rooms[self.room]
        undoable = room.undoable
        if undoable is None or undoable.number != self.number:
            raise UserError("nothing_to_undo")
        if context.now > undoable.until:
            raise UserError("undo_too_late")
        refuse_vote_since(meeting, self.room, undoable.until - meeting.settings.undo * SECOND)
        if undoable.act in FLOOR_ACTS:
            require_open_sitting(meeting)
            refuse_overtaken(meeting, room, undoable)
        speaking = tuple(speech.person for speech in (room.speech, room.interrupted) if speech)
        cut = cuts_lifted(room, undoable) if undoable.act in FLOOR_ACTS else ()
        return [
            Undone(room=self.room, number=self.number, act=undoable.act, people=speaking, cut=cut)
        ]


def stepping_back(
    meeting: Meeting, context: CommandContext, room: str, step: StepBack
) -> list[Event]:
    """Return the events that take a step back; the record tells them as it always has."""
    if context.actor != step.actor and Role.PRESIDING not in context.roles(meeting, room):
        raise UserError("not_allowed")
    if context.now > step.until:
        raise UserError("undo_too_late")
    undone = Undone(room=room, number=step.number, act=step.act)
    if step.act == "VotePrepared":
        return [VoteAnnulled(vote=str(step.number), reason=TAKEN_BACK), undone]
    if step.act == "SittingSuspended":
        return [SittingResumed(sitting=meeting.sitting or ""), undone]
    owed = left_unanswered(step.after)
    earlier = left_unanswered(step.before)
    undone = replace(undone, questions=tuple(entry.id for entry in owed if entry not in earlier))
    floor = speech_ended_by(step, room)
    return [replace(undone, cut=cuts_lifted(meeting.rooms[room], floor)) if floor else undone]


def cuts_lifted(now: Room, undoable: Undoable) -> tuple[str, ...]:
    """Return whose cut ended only because an act gave them the floor or took it from them."""
    then, since = (
        {(speech.id, speech.person) for speech in (room.speech, room.interrupted) if speech}
        for room in (undoable.before, now)
    )
    changed = {person for _, person in then ^ since}
    if now.microphones.mode is MicrophoneMode.CHAIR_APPROVED:
        changed -= set(now.microphones.open)  # the chair has let them be heard since
    return tuple(person for person in undoable.before.microphones.cut if person in changed)


def with_step_before(meeting: Meeting, room: str, step: StepBack, at: int) -> Meeting:
    """Return the meeting as before a step, whoever spoke with the floor and the clock they had."""
    if step.act == "VotePrepared":
        return with_vote_before(meeting, room, step)
    if step.act in ON_ITEMS:
        meeting, floor = with_item_before(meeting, room, step.before), speech_ended_by(step, room)
        return with_floor_before(meeting, room, floor, at) if floor else meeting
    was = step.before.rooms[room]
    speech = was.speech and taken_up(was.speech, step.after.at, at)
    return meeting.with_room(room, speech=speech, interrupted=was.interrupted)


def with_question_open(meeting: Meeting, question: str, before: Room) -> Meeting:
    """Return the meeting with an answer no longer owed in writing, and its follow-up waiting."""
    for key in before.queue:
        request = meeting.requests[key]
        if request.question == question and request.stage is RequestStage.WRITTEN:
            meeting = in_place_again(meeting, request, before)
    return with_question(meeting, replace(meeting.questioning.questions[question], answer=None))


def refuse_vote_since(meeting: Meeting, room: str, since: int) -> None:
    """Raise UserError if a vote was opened in the room since then."""
    for vote in meeting.votes.values():
        if vote.room == room and vote.opened_at is not None and vote.opened_at >= since:
            raise UserError("vote_opened_since")


def refuse_overtaken(meeting: Meeting, room: Room, undoable: Undoable) -> None:
    """Raise UserError if the request moved, passed over or postponed has gone another way."""
    speech = undoable.before.speech if undoable.act in FLOOR_TAKEN else None
    queued = speech and speech.kind is not RequestKind.ANSWER
    if speech and queued and meeting.requests[speech.request].stage in GIVEN_UP:
        raise UserError("undo_overtaken")
    if undoable.request is None:
        return
    request = meeting.requests[undoable.request]
    if request.stage is not STAGE_SINCE[undoable.act]:
        raise UserError("undo_overtaken")
    if request.stage is RequestStage.SKIPPED:
        refuse_second(meeting, room, request.person, request.kind)


class Undone(Event, frozen=True, kw_only=True):
    """The desk's last act was taken back; `people` had the floor until then.

    `cut` are cut again, as before the act. The event names them so that older journals, whose
    undo left them open, replay as they were. The act had made `questions` owed in writing.
    """

    room: str = HALL
    number: int
    act: str
    people: tuple[str, ...] = ()
    cut: tuple[str, ...] = ()
    questions: tuple[str, ...] = ()

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        for person in self.cut:
            meeting = MicrophoneCut(room=self.room, person=person).apply(meeting, stamp)
        # After any undo nothing older comes up in its place: a second press does nothing.
        steps = dict(meeting.steps_back)
        step, meeting = steps.pop(self.room, None), replace(meeting, steps_back=steps)
        if step and step.number == self.number:
            meeting = with_step_before(meeting, self.room, step, stamp.at)
            for question in self.questions:
                meeting = with_question_open(meeting, question, step.before.rooms[self.room])
            return meeting.with_room(self.room, undoable=None)
        undoable = meeting.rooms[self.room].undoable
        if undoable is None:  # only what can be taken back is
            return meeting
        taken_back = ACTS.get(self.act, with_order_and_scene)
        meeting = taken_back(meeting, self.room, undoable, stamp.at)
        return meeting.with_room(self.room, undoable=None)

    def touches(self, meeting: Meeting) -> tuple[str, ...]:
        if self.act in STEPS:
            return tuple(meeting.people)
        if self.act not in FLOOR_ACTS:
            return ()
        return tuple(dict.fromkeys((*self.people, *floor_people(meeting, self.room))))


def with_order_and_scene(meeting: Meeting, room: str, undoable: Undoable, at: int) -> Meeting:
    """Return the meeting with the agenda's order, or the room's scene, as before."""
    if undoable.agenda is None:
        return meeting.with_room(room, scene=undoable.before.scene)
    return replace(meeting, agenda=undoable.agenda, items={**meeting.items, **undoable.items})


def with_floor_before(meeting: Meeting, room_id: str, undoable: Undoable, at: int) -> Meeting:
    """Return the meeting with the floor and the clock back to whom they were taken from."""
    now, before = meeting.rooms[room_id], undoable.before
    here = {speech.id: speech for speech in (now.speech, now.interrupted) if speech}
    earlier = {speech.id: speech for speech in (before.speech, before.interrupted) if speech}
    for speech in earlier.values():
        if speech.id not in here:
            meeting = speaking_again(meeting, speech, undoable)
    for speech in here.values():
        if speech.id not in earlier:
            meeting = uncalled(meeting, speech, before)
    room = replace(
        meeting.rooms[room_id],
        speech=before.speech and taken_up(before.speech, undoable.at, at),
        interrupted=before.interrupted,
    )
    return replace(meeting, rooms={**meeting.rooms, room_id: followed(room)})


def taken_up(speech: Speech, stopped: int, at: int) -> Speech:
    """Return the speech with its clock as it was when it was stopped, from now on."""
    return speech if speech.held else running(standing_still(speech, stopped), at)


def speaking_again(meeting: Meeting, speech: Speech, undoable: Undoable) -> Meeting:
    """Return the meeting with a speech not over after all; what was counted of it is taken off."""
    request = meeting.requests[speech.request]
    meeting = out_of_queue(meeting, replace(request, stage=RequestStage.SPEAKING))
    if undoable.act not in FLOOR_TAKEN:
        return meeting
    return counted(meeting, speech, undoable.at, sign=-1, turn=request.stage is RequestStage.SPOKEN)


def uncalled(meeting: Meeting, speech: Speech, before: Room) -> Meeting:
    """Return the meeting with somebody not called after all, waiting where they waited."""
    if speech.request == speech.id:  # called without having asked
        left = {key: entry for key, entry in meeting.requests.items() if key != speech.request}
        return replace(meeting, requests=left)
    request = meeting.requests[speech.request]
    if request.id not in before.queue:
        return with_request(meeting, replace(request, stage=RequestStage.SKIPPED))
    return in_place_again(meeting, request, before)


def in_place_again(meeting: Meeting, request: Request, before: Room) -> Meeting:
    """Return the meeting with a request waiting where it did, whoever came or went since."""
    waiting = replace(request, stage=RequestStage.WAITING)
    meeting = with_request(meeting, waiting)
    room = meeting.rooms[request.room]
    queue = tuple(other for other in room.queue if other != request.id)
    by_hand = tuple(other for other in room.moved if other != request.id)
    by_hand += (request.id,) if request.id in before.moved else ()
    place = before.queue.index(request.id)
    behind = [other for other in before.queue[place + 1 :] if other in queue]
    ahead = [queue.index(other) for other in before.queue[:place] if other in queue]
    room = replace(room, queue=queue, moved=by_hand)
    if behind:
        queue = moved(room, request.id, behind[0])
    elif ahead:
        queue = (*queue[: max(ahead) + 1], request.id, *queue[max(ahead) + 1 :])
    else:
        queue = placed(meeting, room, waiting)
    return meeting.with_room(request.room, queue=queue, moved=by_hand)


def with_request_in_place(meeting: Meeting, room: str, undoable: Undoable, at: int) -> Meeting:
    """Return the meeting with the moved or passed-over request, or its speech, as it was."""
    request = meeting.requests[undoable.request or ""]
    if request.id in undoable.before.queue:
        return in_place_again(meeting, request, undoable.before)
    return with_floor_before(meeting, room, undoable, at)


def with_time_before(meeting: Meeting, room: str, undoable: Undoable, at: int) -> Meeting:
    """Return the meeting with the speaker's time no longer extended."""
    speech, before = meeting.rooms[room].speech, undoable.before.speech
    given = speech.allowed - before.allowed if speech and before else 0
    return meeting.with_room(room, speech=speech and lengthened(speech, -given))


ACTS: dict[str, Callable[[Meeting, str, Undoable, int], Meeting]] = {
    "FloorGiven": with_floor_before,
    "SpeechEnded": with_floor_before,
    "SpeechPostponed": with_floor_before,
    "RequestMoved": with_request_in_place,
    "RequestSkipped": with_request_in_place,
    "SpeechExtended": with_time_before,
}


COMMANDS = (Undo,)
EVENTS = (Undone,)
