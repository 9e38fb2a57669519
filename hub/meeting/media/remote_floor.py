"""What the hub itself does for a speaker afar: time unheard is not counted, who left is done."""

from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import HALL, Command, CommandContext, Event, Stamp
from hub.meeting.kinds import RequestKind, RequestStage
from hub.meeting.people import Role
from hub.meeting.speaking.clocks import running, speech_in, standing_still
from hub.meeting.speaking.floor import counted, floor_left
from hub.meeting.speaking.microphones import MicrophoneClosed
from hub.meeting.speaking.speakers import floor_people, with_request
from hub.meeting.state.meeting import Meeting, Room, Speech

HUB = frozenset({Role.HUB})


class AutoPauseClock(Command, frozen=True):
    """Stop the clock of a speaker whom the hall can't hear, and give back the time `since`."""

    allowed: ClassVar = HUB
    speech: str
    since: int

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        speech = speech_in(meeting, self.room, self.speech)
        if speech.held:
            raise UserError("clock_stands")
        if self.since <= speech.resumed_at:  # the desk has started it in spite of this fault
            raise UserError("clock_runs")
        return [ClockAutoPaused(room=self.room, speech=self.speech, since=self.since)]


class AutoResumeClock(Command, frozen=True):
    """Start a clock again that the hub has stopped; never one that the desk has."""

    allowed: ClassVar = HUB
    speech: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        if not speech_in(meeting, self.room, self.speech).auto_paused:
            raise UserError("nothing_changed")
        return [ClockAutoResumed(room=self.room, speech=self.speech)]


class ReleaseFloor(Command, frozen=True):
    """End the speech and close the microphone of a remote participant who left at `since`."""

    allowed: ClassVar = HUB
    person: str
    since: int

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        events = _released(meeting.rooms[self.room], self.person, self.since)
        if not events:
            raise UserError("nothing_changed")
        return events


def _released(room: Room, person: str, since: int) -> list[Event]:
    events: list[Event] = []
    if person in (*room.microphones.open, *room.microphones.asking):
        events.append(MicrophoneClosed(room=room.id, person=person))
    if room.speech and room.speech.person == person:
        events += leaving(room.id, room.speech, since)
    return events


def leaving(room: str, speech: Speech, since: int) -> list[Event]:
    """Return the events that end a speech whose speaker has been gone from `since` on."""
    return [
        ClockAutoPaused(room=room, speech=speech.id, since=since),
        SpeakerLeft(room=room, speech=speech.id, person=speech.person),
    ]


class _OnSpeech(Event, frozen=True, kw_only=True):
    """Something that the hub has done to the speech under way."""

    room: str = HALL
    speech: str

    def touches(self, meeting: Meeting) -> tuple[str, ...]:
        return floor_people(meeting, self.room)


class ClockAutoPaused(_OnSpeech, frozen=True, kw_only=True):
    """The speaker's clock stands where it stood at `since`."""

    since: int

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        speech = speech_in(meeting, self.room, self.speech)
        at = min(max(self.since, speech.running_since or 0), stamp.at)
        paused = replace(standing_still(speech, at), held=True, auto_paused=True)
        return meeting.with_room(self.room, speech=paused)


class ClockAutoResumed(_OnSpeech, frozen=True, kw_only=True):
    """The speaker can be heard, and the clock runs."""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        speech = speech_in(meeting, self.room, self.speech)
        return meeting.with_room(self.room, speech=running(speech, stamp.at))


class SpeakerLeft(_OnSpeech, frozen=True, kw_only=True):
    """The speaker has left the sitting. No undo brings them back; the chair can call them anew."""

    person: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        speech = speech_in(meeting, self.room, self.speech)
        request = replace(meeting.requests[speech.request], stage=_stage_after(speech))
        meeting = with_request(meeting, request)
        meeting = counted(meeting, speech, stamp.at, sign=1, turn=speech.used > 0)
        return floor_left(meeting, self.room, stamp.at).with_room(self.room, undoable=None)

    def touches(self, meeting: Meeting) -> tuple[str, ...]:
        return (self.person, *floor_people(meeting, self.room))


def _stage_after(speech: Speech) -> RequestStage:
    """Whoever left before their first word has neither had a turn nor answered a question."""
    if speech.used:
        return RequestStage.SPOKEN
    return RequestStage.WITHDRAWN if speech.kind is RequestKind.ANSWER else RequestStage.SKIPPED


COMMANDS = (AutoPauseClock, AutoResumeClock, ReleaseFloor)
EVENTS = (ClockAutoPaused, ClockAutoResumed, SpeakerLeft)
