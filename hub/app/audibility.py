"""Whether the hall hears a voice from afar, and what follows for floor and clock. Pure."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import Struct
from msgspec.structs import replace

from hub.meeting.base import HALL, SECOND
from hub.meeting.conditions import business_room
from hub.meeting.kinds import Stage, VoteStage
from hub.meeting.media.admission import is_admitted, is_afar
from hub.meeting.media.remote_floor import AutoPauseClock, AutoResumeClock, ReleaseFloor
from hub.meeting.media.watchers import watches
from hub.meeting.people import Party
from hub.meeting.sitting.attendance import ATTENDING
from hub.meeting.sitting.home import HOME
from hub.meeting.sitting.roll import is_remote, party_of, whereabouts
from hub.meeting.speaking.microphones import heard
from hub.sound_frames import Capture, LoudspeakerState, VoiceState

if TYPE_CHECKING:
    from hub.meeting.base import Command
    from hub.meeting.state.meeting import Meeting, Speech

SILENCE = 3 * SECOND  # a device and the media process tell of silence once it has lasted so long
OUTAGE = 5 * SECOND  # a reload or a change of network takes less, and stops no clock
RELOAD = 15 * SECOND  # a page that was closed and is not back by then has left
RESTART = 15 * SECOND  # until all screens are back before a hub that has started
PROOF = 10 * SECOND  # how long a voice counts as heard after it was last played
LEFT_SHOWN = 60 * SECOND
PAUSES_AFTER = {"called": SILENCE, "microphone": SILENCE, "line": OUTAGE, "loudspeaker": OUTAGE}


class Source(Struct, frozen=True, kw_only=True):
    """What a device afar last said of its microphone, and what has become of its screen."""

    party: str
    capture: Capture
    at: int
    sends: bool = False
    attached: bool = True  # its socket is open
    closed: bool = False  # its page was closed or reloaded, as opposed to cut off

    @property
    def present(self) -> bool:
        """Whether it takes part, or asks to."""
        return self.attached and self.capture.microphone != "left"


class Evidence(Struct, frozen=True, kw_only=True):
    """All that is known of sound at one moment; the sets hold keys of parties."""

    now: int
    started: int  # when this hub began to listen
    sources: dict[str, Source]
    loudspeaker: LoudspeakerState
    open: frozenset[str]  # the gate lets their voice pass
    connected: frozenset[str]
    stalled: frozenset[str]  # connected, and no sound comes
    loud: frozenset[str]
    sounding: frozenset[str]  # played in the hall
    complete: bool = True  # the other hubs and the media process can be heard


class Voice(Struct, frozen=True, kw_only=True):
    """The verdict on one person, and what the next one needs to know; no state is no verdict."""

    party: str
    speech: str = ""
    state: VoiceState | None = None
    since: int = 0
    at: int = 0  # of this verdict
    unheard_since: int | None = None  # over one fault after another
    played_at: int = 0
    unplayed: int = 0  # how much speech has come since, of which the hall has played nothing
    unreported: bool = False  # no page of theirs tells any hub of a microphone
    was_there: bool = False
    was_fine: bool = False


def judge(meeting: Meeting, evidence: Evidence, before: dict[str, Voice]) -> dict[str, Voice]:
    """Return the verdict on everybody afar who has the plenary's floor or a microphone there."""
    hall = meeting.rooms[HALL]
    speeches = {one.person: one for one in (hall.interrupted, hall.speech) if one}
    voices = {
        person: voice
        for person, voice in before.items()
        if _stays_shown(meeting, evidence, person, voice)
    }
    for person in (*hall.microphones.open, *speeches):
        if _joins_from_afar(meeting, person):
            last = _last(meeting, evidence, person, speeches.get(person), before.get(person))
            voices[person] = _next(meeting, evidence, person, last)
    return voices


def _joins_from_afar(meeting: Meeting, person: str) -> bool:
    room = business_room(meeting, whereabouts(meeting, person))
    return is_remote(meeting, person) and room == HALL


def _stays_shown(meeting: Meeting, evidence: Evidence, person: str, voice: Voice) -> bool:
    """Say whether the desk still needs to read why the floor is empty."""
    empty = meeting.rooms[HALL].speech is None and evidence.now < voice.at + LEFT_SHOWN
    left = voice.state == "left" and _left_at(meeting, evidence, person, voice) is not None
    return bool(voice.speech) and empty and left


def _last(
    meeting: Meeting, evidence: Evidence, person: str, speech: Speech | None, last: Voice | None
) -> Voice:
    """Return the verdict to go on from; every speech has to be heard anew."""
    party, key = party_of(meeting, person).key, speech.id if speech else ""
    if last and (last.party, last.speech) == (party, key):
        return last
    called = speech.started_at if speech else 0
    since = called if evidence.now - called < SILENCE else evidence.now
    return Voice(party=party, speech=key, since=since)


def _next(meeting: Meeting, evidence: Evidence, person: str, last: Voice) -> Voice:
    left, voice = _left_at(meeting, evidence, person, last), _listened(evidence, last)
    inside = is_admitted(meeting, Party.of(last.party))
    passes = last.party in evidence.open and person in heard(meeting, HALL)
    ours = _uses_this_system(meeting, evidence, person)
    state, since = _state(evidence, voice) if passes and ours else (None, evidence.now)
    since = max(since, last.since) if last.at else last.since
    if left is not None:
        state, since = "left", left
    elif not inside and ours:
        state = "line"  # called while still in the lobby
    since = last.since if state == last.state else since
    faulty = state == "left" or state in PAUSES_AFTER
    return replace(
        voice,
        state=state,
        since=since,
        at=evidence.now,
        unheard_since=(last.unheard_since or since) if faulty else None,
        played_at=voice.played_at if state == "heard" else 0,
        unreported=evidence.complete and last.party not in evidence.sources,
        was_there=last.was_there or (inside and left is None),
        was_fine=last.was_fine or (state is not None and not faulty),
    )


def _uses_this_system(meeting: Meeting, evidence: Evidence, person: str) -> bool:
    """A room that was never let in here may reach the hall by another video system."""
    party = party_of(meeting, person)
    seen = party.key in evidence.sources or party.key in evidence.connected
    let_in = party in meeting.admitted.get(meeting.sitting or "", ())
    return seen or let_in or whereabouts(meeting, person) == HOME


def _listened(evidence: Evidence, voice: Voice) -> Voice:
    """Compare what comes with what the hall plays; a pause for breath counts for neither."""
    if voice.party in evidence.sounding:
        return replace(voice, played_at=evidence.now, unplayed=0)
    if evidence.loudspeaker != "plays":
        return replace(voice, played_at=0, unplayed=0)
    if voice.party in evidence.loud and voice.at:
        return replace(voice, unplayed=voice.unplayed + min(evidence.now - voice.at, SECOND))
    return voice


def _left_at(meeting: Meeting, evidence: Evidence, person: str, last: Voice) -> int | None:
    """Return when somebody left, if they have. A line that breaks is no leaving."""
    attendance = meeting.attendance.get(meeting.sitting or "", {}).get(person)
    if attendance and attendance.kind not in ATTENDING:
        return attendance.at
    if last.was_there and not is_admitted(meeting, Party.of(last.party)):
        return evidence.now
    source = evidence.sources.get(last.party)
    if source is None:
        return None
    flows = last.party in evidence.connected - evidence.stalled  # back before a hub unheard of
    gone = source.closed and evidence.now >= source.at + RELOAD and not flows
    return source.at if gone or source.capture.microphone == "left" else None


def _state(evidence: Evidence, voice: Voice) -> tuple[VoiceState | None, int]:
    """Return the first broken link of microphone, line and loudspeaker, and since when."""
    now, source = evidence.now, evidence.sources.get(voice.party)
    if fault := _at_sender(evidence, voice.party, source):
        return fault
    if evidence.loudspeaker not in ("plays", "unknown") or voice.unplayed >= SILENCE:
        return "loudspeaker", now - voice.unplayed
    return "heard" if now < voice.played_at + PROOF else "starting", now


def _at_sender(
    evidence: Evidence, party: str, source: Source | None
) -> tuple[VoiceState, int] | None:
    now, line = evidence.now, None
    if party not in evidence.connected or (source and source.closed):
        line = now
    elif party in evidence.stalled:
        line = now - SILENCE
    if source and (source.attached or line is None):
        match source.capture.microphone:
            case "closed":
                return "called", now
            case "muted":
                return "muted", now
            case "silent" | "missing" as fault:
                return "microphone", now - (SILENCE if fault == "silent" else 0)
    return None if line is None else ("line", line)


def needs_sound(meeting: Meeting, evidence: Evidence) -> bool:
    """Say whether anybody is there from afar, or is expected while a display tells of a fault.

    Rooms that join by another video system need no display of ours, so none is missed for them.
    """
    if all(sitting.stage is Stage.CLOSED for sitting in meeting.sittings.values()):
        return False
    there = evidence.connected.union(key for key, one in evidence.sources.items() if one.present)
    parties = map(Party.of, there)
    if any(is_afar(meeting, one) and not watches(meeting, one.person) for one in parties):
        return True
    faulty = evidence.loudspeaker in ("blocked", "no_device", "unconnected")
    return faulty and any(is_remote(meeting, person) for person in meeting.people)


# What follows from it.


def releases(meeting: Meeting, voices: dict[str, Voice]) -> list[Command]:
    """Return who loses floor and microphone. A call of somebody already gone is the chair's."""
    hall = meeting.rooms[HALL]
    holders = {*hall.microphones.open, hall.speech.person if hall.speech else ""}
    return [
        ReleaseFloor(person=person, since=voice.unheard_since or voice.since)
        for person, voice in voices.items()
        if voice.state == "left" and voice.was_there and person in holders
    ]


def clock_command(meeting: Meeting, evidence: Evidence, voices: dict[str, Voice]) -> Command | None:
    """Return what the speaker's clock needs; nothing for a device that sends and tells nothing."""
    speech = meeting.rooms[HALL].speech
    if speech is None:
        return None
    voice = voices.get(speech.person)
    resume = AutoResumeClock(speech=speech.id) if speech.auto_paused else None
    if voice is None:  # has come into the hall
        return resume
    missed = voice.unreported and (speech.auto_paused or voice.party not in evidence.connected)
    if voice.state is None or not (missed or voice.party in evidence.sources):
        return None
    voting = _voting_since(meeting, speech)
    if voice.unheard_since is None and voting is None:
        return resume
    since = voting or _pause_since(evidence, speech, voice)
    if speech.held or since is None or since <= speech.resumed_at:
        return None
    return AutoPauseClock(speech=speech.id, since=since)


def _voting_since(meeting: Meeting, speech: Speech) -> int | None:
    """Return since when a ballot covers the speaker's screen."""
    vote = meeting.votes.get(meeting.rooms[HALL].vote or "")
    opened = vote.opened_at if vote and vote.stage is VoteStage.OPEN else None
    return opened if opened and opened >= speech.started_at else None


def _pause_since(evidence: Evidence, speech: Speech, voice: Voice) -> int | None:
    """Return when a fault began, once it has lasted long enough to stop the clock."""
    since = voice.unheard_since or 0
    if since <= speech.started_at:
        return speech.started_at
    if speech.started_at < evidence.started and evidence.now < evidence.started + RESTART:
        return None
    if speech.resumed_at and not voice.was_fine:  # perhaps the fault that the desk has overruled
        return None
    return since if evidence.now >= since + PAUSES_AFTER.get(voice.state or "", 0) else None
