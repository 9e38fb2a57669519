"""A speaker gives the floor back: for good, or to speak later with the time that is left."""

from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import HALL, Command, CommandContext, Event, Stamp
from hub.meeting.conditions import business_room, is_queued
from hub.meeting.kinds import RequestKind, RequestStage
from hub.meeting.media.remote_floor import SpeakerLeft, leaving
from hub.meeting.sitting.session import CHAIR
from hub.meeting.speaking.availability import is_cut_off
from hub.meeting.speaking.clocks import rest, speech_in, spoken
from hub.meeting.speaking.floor import HEARD, GiveFloor, counted, ending, floor_left
from hub.meeting.speaking.microphones import MicrophoneClosed
from hub.meeting.speaking.speakers import floor_people, placed, with_request
from hub.meeting.state.meeting import Meeting, Request, Speech
from hub.meeting.state.undoable import undoable


class YieldFloor(Command, frozen=True):
    """End one's own speech; it counts as if the chair had ended it."""

    allowed: ClassVar = HEARD
    speech: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        room = business_room(meeting, self.room)
        speech = speech_in(meeting, room, self.speech)
        if speech.person != context.actor:
            raise UserError("not_allowed")
        return [ending(room, speech)]


class PostponeSpeech(Command, frozen=True):
    """Speak later, keeping the turn and the unused time; the speaker asks it, or the chair.

    With `call` the chair gives the floor to that request in the same act.
    """

    allowed: ClassVar = HEARD | CHAIR
    speech: str
    call: str | None = None

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        room = business_room(meeting, self.room)
        speech = speech_in(meeting, room, self.speech)
        own = speech.person == context.actor and self.call is None
        if not own and not CHAIR & context.roles(meeting, room):
            raise UserError("not_allowed")
        if rest(speech, context.now) <= 0:
            raise UserError("speech_time_up")
        if self.call == speech.request:
            raise UserError("has_the_floor")
        event = SpeechPostponed(room=room, speech=speech.id, person=speech.person)
        if self.call is None:
            return [event]
        after = event.apply(meeting, Stamp(meeting.number + 1, context.now, context.actor))
        called = GiveFloor(room=room, request=self.call).decide(after, context)
        return [event, *(replace(entry, continues=True) for entry in called)]


def released_by_doors(meeting: Meeting, at: int) -> list[Event]:
    """Return what takes floor and microphone from those whom a closed sitting has cut off.

    A speaker who has time left keeps it, and the turn.
    """
    room = meeting.rooms[HALL]
    events: list[Event] = [
        MicrophoneClosed(room=HALL, person=person)
        for person in dict.fromkeys((*room.microphones.asking, *room.microphones.open))
        if is_cut_off(meeting, person)
    ]
    speech = room.speech
    if speech is None or not is_cut_off(meeting, speech.person):
        return events
    if rest(speech, at) <= 0:
        return events + leaving(HALL, speech, at)
    return [*events, SpeechPostponed(speech=speech.id, person=speech.person, cut_off=True)]


class SpeechPostponed(Event, frozen=True, kw_only=True):
    """Somebody will speak later; the time spoken is counted, the turn is not."""

    room: str = HALL
    speech: str
    person: str
    cut_off: bool = False  # by a closed sitting, so no undo can give the floor back

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        room = meeting.rooms[self.room]
        speech = speech_in(meeting, self.room, self.speech)
        request = replace(meeting.requests[speech.request], time_left=rest(speech, stamp.at))
        meeting = counted(_waiting_again(meeting, request), speech, stamp.at, sign=1, turn=False)
        meeting = floor_left(meeting, self.room, stamp.at)
        kept = None if self.cut_off else undoable(meeting, room, stamp, self)
        return meeting.with_room(self.room, undoable=kept)

    def touches(self, meeting: Meeting) -> tuple[str, ...]:
        return (self.person, *floor_people(meeting, self.room))


def never_held(event: Event, speech: Speech, at: int) -> bool:
    """Say whether an event puts a speech off before its clock has run: no record tells of it."""
    return isinstance(event, SpeechPostponed | SpeakerLeft) and not spoken(speech, at)


def _waiting_again(meeting: Meeting, request: Request) -> Meeting:
    """Return the meeting with a request behind the next speaker; a point of order stays first."""
    room = meeting.rooms[request.room]
    if request.kind is RequestKind.ANSWER:  # answers never queue: the question is open again
        return with_request(meeting, replace(request, stage=RequestStage.WITHDRAWN))
    if request.item != room.item or is_queued(meeting, room, request.person, request.kind):
        return with_request(meeting, replace(request, stage=RequestStage.SKIPPED))
    meeting = with_request(meeting, replace(request, stage=RequestStage.WAITING))
    if request.kind is RequestKind.POINT_OF_ORDER:
        return meeting.with_room(room.id, queue=placed(meeting, room, request))
    orders = sum(meeting.requests[key].kind is RequestKind.POINT_OF_ORDER for key in room.queue)
    queue = (*room.queue[: orders + 1], request.id, *room.queue[orders + 1 :])
    return meeting.with_room(room.id, queue=queue, moved=(*room.moved, request.id))


COMMANDS = (YieldFloor, PostponeSpeech)
EVENTS = (SpeechPostponed,)
