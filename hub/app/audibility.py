"""Pure rules for whether the hall hears a remote speaker, and the effect on floor and clock."""

from msgspec import Struct
from msgspec.structs import replace

from hub.meeting.base import HALL, SECOND, Command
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
from hub.meeting.state.meeting import Meeting, Speech
from hub.sound_frames import Capture, LoudspeakerState, MuteDisplay, VoiceState

SILENCE = 3 * SECOND  # devices and the media process report silence after this long
OUTAGE = 5 * SECOND  # a reload or a change of network takes less, and stops no clock
RELOAD = 15 * SECOND  # a page that was closed and is not back by then has left
RESTART = 15 * SECOND  # time for all screens to reconnect after the hub starts
PROOF = 10 * SECOND  # how long a voice counts as heard after it was last played
LEFT_SHOWN = 60 * SECOND
PAUSES_AFTER = {"called": SILENCE, "microphone": SILENCE, "line": OUTAGE, "loudspeaker": OUTAGE}


class Source(Struct, frozen=True, kw_only=True):
    """A remote device's last microphone report, and the state of its socket."""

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
    """A snapshot of the audio state. The sets hold party keys."""

    now: int
    started: int  # when this hub began to listen
    sources: dict[str, Source]
    loudspeaker: LoudspeakerState
    open: frozenset[str]  # the gate lets their voice pass
    connected: frozenset[str]
    stalled: frozenset[str]  # connected, and no sound comes
    loud: frozenset[str]
    sounding: frozenset[str]  # played in the hall
    complete: bool = True  # the other hubs and the media process are reachable
    mute: tuple[MuteDisplay, ...] = ()  # beside one that plays; any may feed the loudspeakers


class Voice(Struct, frozen=True, kw_only=True):
    """One person's audibility, carried from check to check. `state` is None if undecided."""

    party: str
    speech: str = ""
    state: VoiceState | None = None
    since: int = 0
    at: int = 0  # time of this check
    unheard_since: int | None = None  # spans consecutive faults
    played_at: int = 0
    unplayed: int = 0  # duration of speech received since then and not played in the hall
    unreported: bool = False  # no hub has a microphone report from them
    was_there: bool = False
    was_fine: bool = False


def assess_voices(
    meeting: Meeting, evidence: Evidence, before: dict[str, Voice]
) -> dict[str, Voice]:
    """Return the audibility of each remote person with the floor or a microphone in the hall."""
    hall = meeting.rooms[HALL]
    speeches = {speech.person: speech for speech in (hall.interrupted, hall.speech) if speech}
    voices = {
        person: voice
        for person, voice in before.items()
        if _stays_shown(meeting, evidence, person, voice)
    }
    for person in (*hall.microphones.open, *speeches):
        if _joins_from_afar(meeting, person):
            last = _previous_voice(
                meeting, evidence, person, speeches.get(person), before.get(person)
            )
            voices[person] = _next_voice(meeting, evidence, person, last)
    return voices


def _joins_from_afar(meeting: Meeting, person: str) -> bool:
    room = business_room(meeting, whereabouts(meeting, person))
    return is_remote(meeting, person) and room == HALL


def _stays_shown(meeting: Meeting, evidence: Evidence, person: str, voice: Voice) -> bool:
    """Return whether the desk should still show why the floor is empty."""
    empty = meeting.rooms[HALL].speech is None and evidence.now < voice.at + LEFT_SHOWN
    left = voice.state == "left" and _left_at(meeting, evidence, person, voice) is not None
    return bool(voice.speech) and empty and left


def _previous_voice(
    meeting: Meeting, evidence: Evidence, person: str, speech: Speech | None, last: Voice | None
) -> Voice:
    """Return the previous result, or a fresh one for a new speech."""
    party = party_of(meeting, person).key
    key = speech.id if speech else ""
    if last and (last.party, last.speech) == (party, key):
        return last
    called = speech.started_at if speech else 0
    since = called if evidence.now - called < SILENCE else evidence.now
    return Voice(party=party, speech=key, since=since)


def _next_voice(meeting: Meeting, evidence: Evidence, person: str, last: Voice) -> Voice:
    left = _left_at(meeting, evidence, person, last)
    voice = _compare_playback(evidence, last)
    admitted = is_admitted(meeting, Party.of(last.party))
    passes = last.party in evidence.open and person in heard(meeting, HALL)
    uses_media = _uses_this_system(meeting, evidence, person)
    state, since = _state(evidence, voice) if passes and uses_media else (None, evidence.now)
    since = max(since, last.since) if last.at else last.since
    if left is not None:
        state = "left"
        since = left
    elif not admitted and uses_media:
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
        was_there=last.was_there or (admitted and left is None),
        was_fine=last.was_fine or (state is not None and not faulty),
    )


def _uses_this_system(meeting: Meeting, evidence: Evidence, person: str) -> bool:
    """A room that was never admitted may reach the hall by another video system."""
    party = party_of(meeting, person)
    seen = party.key in evidence.sources or party.key in evidence.connected
    admitted = party in meeting.admitted.get(meeting.sitting or "", ())
    return seen or admitted or whereabouts(meeting, person) == HOME


def _compare_playback(evidence: Evidence, voice: Voice) -> Voice:
    """Compare received audio with what the hall plays. Pauses in speech count for neither."""
    if voice.party in evidence.sounding:
        return replace(voice, played_at=evidence.now, unplayed=0)
    if evidence.loudspeaker != "plays":
        return replace(voice, played_at=0, unplayed=0)
    if voice.party in evidence.loud and voice.at:
        return replace(voice, unplayed=voice.unplayed + min(evidence.now - voice.at, SECOND))
    return voice


def _left_at(meeting: Meeting, evidence: Evidence, person: str, last: Voice) -> int | None:
    """Return when the person left, or None. A broken connection does not count as leaving."""
    attendance = meeting.attendance.get(meeting.sitting or "", {}).get(person)
    if attendance and attendance.kind not in ATTENDING:
        return attendance.at
    if last.was_there and not is_admitted(meeting, Party.of(last.party)):
        return evidence.now
    source = evidence.sources.get(last.party)
    if source is None:
        return None
    # They may have reconnected to a hub that we cannot reach.
    flows = last.party in evidence.connected - evidence.stalled
    gone = source.closed and evidence.now >= source.at + RELOAD and not flows
    return source.at if gone or source.capture.microphone == "left" else None


def _state(evidence: Evidence, voice: Voice) -> tuple[VoiceState | None, int]:
    """Return the first broken link of microphone, line and loudspeaker, and since when."""
    now = evidence.now
    source = evidence.sources.get(voice.party)
    if fault := _sender_fault(evidence, voice.party, source):
        return fault
    if evidence.loudspeaker not in ("plays", "unknown") or voice.unplayed >= SILENCE:
        return "loudspeaker", now - voice.unplayed
    proven = now < voice.played_at + PROOF and not evidence.mute
    return "heard" if proven else "starting", now


def _sender_fault(
    evidence: Evidence, party: str, source: Source | None
) -> tuple[VoiceState, int] | None:
    now = evidence.now
    line = None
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
    """Return whether a remote party is present, or is expected while a display reports a fault.

    Rooms that join by another video system do not need our displays.
    """
    if all(sitting.stage is Stage.CLOSED for sitting in meeting.sittings.values()):
        return False
    present = evidence.connected.union(
        key for key, source in evidence.sources.items() if source.present
    )
    parties = map(Party.of, present)
    if any(is_afar(meeting, party) and not watches(meeting, party.person) for party in parties):
        return True
    faulty = evidence.loudspeaker in ("blocked", "no_device", "unconnected")
    return faulty and any(is_remote(meeting, person) for person in meeting.people)


# Commands that result from a check.


def floor_releases(meeting: Meeting, voices: dict[str, Voice]) -> list[Command]:
    """Release the floor of those who left. If they left before being called, the chair decides."""
    hall = meeting.rooms[HALL]
    holders = {*hall.microphones.open, hall.speech.person if hall.speech else ""}
    return [
        ReleaseFloor(person=person, since=voice.unheard_since or voice.since)
        for person, voice in voices.items()
        if voice.state == "left" and voice.was_there and person in holders
    ]


def clock_command(meeting: Meeting, evidence: Evidence, voices: dict[str, Voice]) -> Command | None:
    """Pause or resume the speaker's clock. Ignore a device that sends audio but no reports."""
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
