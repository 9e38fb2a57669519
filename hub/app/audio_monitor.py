"""Monitor whether the hall hears remote speakers, notify screens and submit resulting commands."""

import asyncio
from collections.abc import Callable
from typing import NamedTuple

from msgspec.structs import replace

from hub.app.audibility import (
    OUTAGE,
    Evidence,
    Voice,
    assess_voices,
    clock_command,
    floor_releases,
    needs_sound,
)
from hub.app.participant import Participant
from hub.app.presence import MONITORING_VIEWERS
from hub.app.slots import is_shut_out
from hub.app.sound_reports import Report, Reports
from hub.app.sound_screens import SoundScreens
from hub.frames import FromScreen
from hub.meeting.base import HALL, HUB_ACTOR, SECOND, Command, CommandContext
from hub.meeting.deadlines import derived_id
from hub.meeting.people import Party, Role
from hub.meeting.sitting.closed import hidden_from_eyes
from hub.meeting.viewers import DESK, ViewerKind
from hub.processor import MeetingProcessor
from hub.sound_frames import Audibility, Capture, Playback, Remind, Reminded, VoiceShape

POLL_SECONDS = 0.2
HALL_SILENCE = 8 * SECOND  # longer than a pause between two speakers behind a noise gate


class MediaFlow(NamedTuple):
    """The media process's state by party key. See `Evidence` for the fields."""

    open: frozenset[str]
    connected: frozenset[str]
    stalled: frozenset[str]
    loud: frozenset[str]
    pictured: frozenset[str]
    away: bool
    hall_silent: bool  # its voice may pass, and not even a room's noise arrives


class AudioMonitor:
    """Monitors one meeting's audio, and calls back when the set of remote parties changes."""

    def __init__(
        self,
        processor: MeetingProcessor,
        reports: Reports,
        flow: Callable[[], MediaFlow],
        on_change: Callable[[], None],
    ) -> None:
        self.present: frozenset[str] = frozenset()
        self.listeners: frozenset[str] = frozenset()  # present without a microphone
        self.audibility = Audibility("unknown", {})
        self._processor = processor
        self._reports = reports
        self._flow = flow
        self._on_change = on_change
        self._screens = SoundScreens()
        self._started = self._moved_at = self._hall_heard_at = processor.clock.now()
        self._voices: dict[str, Voice] = {}
        self._last_sent: dict[Participant, Audibility | None] = {}
        self._last_event = 0
        self._last_command = "", 0

    async def run(self) -> None:
        while True:
            await asyncio.sleep(POLL_SECONDS)
            if HALL in self._processor.meeting.rooms:
                self._check()

    def join(self, participant: Participant) -> None:
        self._screens.join(participant)
        if participant.screen.viewer in MONITORING_VIEWERS:
            self._last_sent[participant] = None

    def leave(self, participant: Participant, *, signed_in: bool) -> None:
        self._last_sent.pop(participant, None)
        self._screens.leave(participant, self._processor.clock.now(), signed_in=signed_in)

    def handle_frame(self, participant: Participant, frame: FromScreen) -> None:
        """Handle an audio status frame, and ignore it if the screen may not send it."""
        match frame:
            case Capture():
                processor = self._processor
                self._screens.capture(processor.meeting, participant, frame, processor.clock.now())
            case Playback():
                self._screens.playback(participant, frame)
            case Remind() if participant.screen.viewer in DESK and participant.screen.room == HALL:
                self._reports.publish(self._reports.own, frame)
                self._remind(frame)

    def on_bus_message(self, hub: str, report: Report, remind: Remind | None) -> None:
        """Handle another hub's report."""
        self._reports.on_bus_message(hub, report)
        if remind:
            self._remind(remind)

    def seen_by(self, viewer: ViewerKind) -> Audibility:
        """Return the audibility, without speakers for viewers excluded from a closed sitting."""
        if hidden_from_eyes(self._processor.meeting, viewer):
            return self._without_speakers()
        return self.audibility

    def _without_speakers(self) -> Audibility:
        mute = self._reports.mute_displays()
        loudspeaker = "unknown" if mute else self._reports.loudspeaker()
        return Audibility(loudspeaker, {}, needed=self.audibility.needed, mute=mute)

    def _remind(self, frame: Remind) -> None:
        for participant, party in self._screens.afar():
            if party == frame.party:
                participant.send(Reminded(switch=frame.switch))

    def _check(self) -> None:
        meeting = self._processor.meeting
        flow = self._flow()
        if meeting.number != self._last_event:
            self._last_event = meeting.number
            self._screens.follow(meeting)
        self._reports.publish(self._screens.report())
        evidence = self._evidence(flow)
        ended = max((sitting.closed_at or 0 for sitting in meeting.sittings.values()), default=0)
        self._screens.forget(evidence.sources, ended)
        self._voices = assess_voices(meeting, evidence, self._voices)
        present = frozenset(party for party, source in evidence.sources.items() if source.present)
        missing = (
            party for party in present if evidence.sources[party].capture.microphone == "missing"
        )
        listeners = frozenset(missing)
        if (present, listeners) != (self.present, self.listeners):
            self.present = present
            self.listeners = listeners
            self._on_change()
        self.audibility = self._verdict(evidence, flow)
        self._notify_screens()
        self._submit_due(evidence)

    def _evidence(self, flow: MediaFlow) -> Evidence:
        playing = (display for display in self._reports.displays() if display.state == "plays")
        return Evidence(
            now=self._processor.clock.now(),
            started=self._started,
            sources=self._reports.sources(),
            loudspeaker=self._reports.loudspeaker(),
            mute=self._reports.mute_displays(),
            open=flow.open,
            connected=flow.connected,
            stalled=flow.stalled,
            loud=flow.loud,
            complete=not (flow.away or self._reports.partial),
            sounding=frozenset(party for display in playing for party in display.sounding),
        )

    def _verdict(self, evidence: Evidence, flow: MediaFlow) -> Audibility:
        # Of several people in one room, the one with the floor sorts last and is reported.
        ordered = sorted(self._voices.items(), key=lambda pair: int(pair[1].speech or 0))
        voices = {
            voice.party: VoiceShape(
                state=voice.state,
                since=voice.since,
                person=person,
                operator=self._operator(voice.party),
            )
            for person, voice in ordered
            if voice.state
        }
        unplayed = any(voice.state == "loudspeaker" for voice in voices.values())
        contradicted = unplayed and evidence.loudspeaker == "plays"
        reported = "unknown" if evidence.mute else evidence.loudspeaker
        captures = {party: evidence.sources[party].capture for party in sorted(self.present)}
        return Audibility(
            loudspeaker="unconnected" if contradicted else reported,
            voices=voices,
            ready=tuple(party for party, capture in captures.items() if capture.ready),
            spare=tuple(party for party, capture in captures.items() if capture.spare),
            frozen=self._frozen(evidence.now, flow),
            needed=needs_sound(self._processor.meeting, evidence),
            hall_silent=self._is_hall_silent(evidence.now, flow),
            mute=evidence.mute,
        )

    def _is_hall_silent(self, now: int, flow: MediaFlow) -> bool:
        if not flow.hall_silent:
            self._hall_heard_at = now
        return now >= self._hall_heard_at + HALL_SILENCE

    def _operator(self, party: str) -> str:
        people = self._processor.meeting.people.values()
        room = Party.of(party).room
        operators = (
            person
            for person in people
            if person.room == room and Role.ROOM_OPERATOR in person.roles
        )
        return next((person.name for person in operators), "")

    def _frozen(self, now: int, flow: MediaFlow) -> tuple[str, ...]:
        """Return the speaker if their video has been arriving but moves on no display."""
        hall = self._processor.meeting.rooms[HALL]
        displays = self._reports.displays()
        voice = self._voices.get(hall.speech.person) if hall.speech else None
        party = voice.party if voice and voice.state and hall.scene.follow else ""
        if party not in flow.pictured or not displays or any(party in d.moving for d in displays):
            self._moved_at = now
        return (party,) if now >= self._moved_at + OUTAGE else ()

    def _notify_screens(self) -> None:
        remote = dict(self._screens.afar())
        for participant in self._last_sent.keys() | remote.keys():
            screen = participant.screen
            audibility = self.seen_by(screen.viewer)
            if is_shut_out(self._processor.meeting, screen):
                audibility = self._without_speakers()
            if screen.viewer not in MONITORING_VIEWERS:
                audibility = _for_party(audibility, remote.get(participant, ""))
            if screen.live and audibility != self._last_sent.get(participant):
                self._last_sent[participant] = audibility
                participant.send(audibility)

    def _submit_due(self, evidence: Evidence) -> None:
        """Submit the next command. Only a device's own hub controls its clock, to avoid races."""
        meeting = self._processor.meeting
        reports = self._reports
        local_sources = {
            party: source
            for party, source in evidence.sources.items()
            if source in reports.own.sources and (source.attached or not reports.partial)
        }
        clock = clock_command(meeting, replace(evidence, sources=local_sources), self._voices)
        if command := next(iter(floor_releases(meeting, self._voices)), clock):
            self._submit(command, evidence.now)

    def _submit(self, command: Command, now: int) -> None:
        """Submit as the hub. A rejected command that is still due is retried after a second."""
        command_id = derived_id(type(command).__name__, self._processor.meeting.number)
        if command_id != self._last_command[0] or now >= self._last_command[1] + SECOND:
            self._last_command = command_id, now
            self._processor.submit(
                CommandContext(HUB_ACTOR, now), command_id, command, lambda _outcome: None
            )


def _for_party(audibility: Audibility, party: str) -> Audibility:
    """Filter the audibility down to one party."""
    voices = {party: audibility.voices[party]} if party in audibility.voices else {}
    ready = (party,) if party in audibility.ready else ()
    return Audibility(audibility.loudspeaker, voices, ready, hall_silent=audibility.hall_silent)
