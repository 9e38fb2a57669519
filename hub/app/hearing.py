"""Judges again and again whether the hall hears those afar, tells them and the desk, and acts."""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING, NamedTuple

from msgspec.structs import replace

from hub.app.audibility import OUTAGE, Evidence, Voice, clock_command, judge, needs_sound, releases
from hub.app.presence import LOOKERS
from hub.app.showing import is_shut_out
from hub.app.sound_screens import SoundScreens
from hub.meeting.base import HALL, HUB_ACTOR, SECOND, Asked
from hub.meeting.deadlines import derived_id
from hub.meeting.eyes import DESK, Eyes
from hub.meeting.people import Party, Role
from hub.meeting.sitting.closed import hidden_from_eyes
from hub.sound_frames import Audibility, Capture, Playback, Remind, Reminded, VoiceShape

if TYPE_CHECKING:
    from collections.abc import Callable

    from hub.app.participant import Participant
    from hub.app.sound_reports import Report, Reports
    from hub.frames import FromScreen
    from hub.keeper import Keeper
    from hub.meeting.base import Command

LOOK_SECONDS = 0.2


class Flow(NamedTuple):
    """What the media process knows, by the keys of parties; as in `Evidence`."""

    open: frozenset[str]
    connected: frozenset[str]
    stalled: frozenset[str]
    loud: frozenset[str]
    pictured: frozenset[str]
    away: bool


class Hearing:
    """One meeting's sound. `knocked` is called when others than before ask to take part."""

    def __init__(
        self,
        keeper: Keeper,
        reports: Reports,
        flow: Callable[[], Flow],
        knocked: Callable[[], None],
    ) -> None:
        self.present: frozenset[str] = frozenset()
        self.listeners: frozenset[str] = frozenset()  # of those, who has no microphone
        self.audibility = Audibility("unknown", {})
        self._keeper, self._reports, self._flow, self._knocked = keeper, reports, flow, knocked
        self._screens = SoundScreens()
        self._started = self._moved = keeper.clock.now()
        self._voices: dict[str, Voice] = {}
        self._told: dict[Participant, Audibility | None] = {}
        self._followed = 0
        self._asked = "", 0

    async def run(self) -> None:
        """Judge until cancelled."""
        while True:
            await asyncio.sleep(LOOK_SECONDS)
            if HALL in self._keeper.meeting.rooms:
                self._look()

    def join(self, participant: Participant) -> None:
        """Listen to a screen from now on."""
        self._screens.join(participant)
        if participant.screen.eyes in LOOKERS:
            self._told[participant] = None

    def leave(self, participant: Participant, *, signed_in: bool) -> None:
        """Let a screen go."""
        self._told.pop(participant, None)
        self._screens.leave(participant, self._keeper.clock.now(), signed_in=signed_in)

    def hear(self, participant: Participant, said: FromScreen) -> None:
        """Take a frame about sound; from a screen that may not say it, it is let fall."""
        match said:
            case Capture():
                keeper = self._keeper
                self._screens.capture(keeper.meeting, participant, said, keeper.clock.now())
            case Playback():
                self._screens.playback(participant, said)
            case Remind() if participant.screen.eyes in DESK and participant.screen.room == HALL:
                self._reports.say(self._reports.own, said)
                self._remind(said)

    def hear_hub(self, hub: str, report: Report, remind: Remind | None) -> None:
        """Take in what another hub says."""
        self._reports.hear(hub, report)
        if remind:
            self._remind(remind)

    def seen_by(self, eyes: Eyes) -> Audibility:
        """Return the verdict; to eyes that a closed sitting shuts out, nothing of who speaks."""
        if hidden_from_eyes(self._keeper.meeting, eyes):
            return self._nameless()
        return self.audibility

    def _nameless(self) -> Audibility:
        return Audibility(self._reports.loudspeaker(), {}, needed=self.audibility.needed)

    def _remind(self, said: Remind) -> None:
        for participant, party in self._screens.afar():
            if party == said.party:
                participant.tell(Reminded(switch=said.switch))

    def _look(self) -> None:
        meeting, flow = self._keeper.meeting, self._flow()
        if meeting.number != self._followed:
            self._followed = meeting.number
            self._screens.follow(meeting)
        self._reports.say(self._screens.report())
        evidence = self._evidence(flow)
        ended = max((one.closed_at or 0 for one in meeting.sittings.values()), default=0)
        self._screens.forget(evidence.sources, ended)
        self._voices = judge(meeting, evidence, self._voices)
        present = frozenset(party for party, one in evidence.sources.items() if one.present)
        missing = (one for one in present if evidence.sources[one].capture.microphone == "missing")
        listeners = frozenset(missing)
        if (present, listeners) != (self.present, self.listeners):
            self.present, self.listeners = present, listeners
            self._knocked()
        self.audibility = self._verdict(evidence, flow)
        self._tell()
        self._act(evidence)

    def _evidence(self, flow: Flow) -> Evidence:
        playing = (one for one in self._reports.displays() if one.state == "plays")
        return Evidence(
            now=self._keeper.clock.now(),
            started=self._started,
            sources=self._reports.sources(),
            loudspeaker=self._reports.loudspeaker(),
            open=flow.open,
            connected=flow.connected,
            stalled=flow.stalled,
            loud=flow.loud,
            complete=not (flow.away or self._reports.partial),
            sounding=frozenset(party for one in playing for party in one.sounding),
        )

    def _verdict(self, evidence: Evidence, flow: Flow) -> Audibility:
        # Of several in one room, whoever has the floor comes last and so is the one told of.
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
        belied = unplayed and evidence.loudspeaker == "plays"
        captures = {party: evidence.sources[party].capture for party in sorted(self.present)}
        return Audibility(
            loudspeaker="unconnected" if belied else evidence.loudspeaker,
            voices=voices,
            ready=tuple(party for party, said in captures.items() if said.ready),
            spare=tuple(party for party, said in captures.items() if said.spare),
            frozen=self._frozen(evidence.now, flow),
            needed=needs_sound(self._keeper.meeting, evidence),
        )

    def _operator(self, party: str) -> str:
        people, room = self._keeper.meeting.people.values(), Party.of(party).room
        there = (one for one in people if one.room == room and Role.ROOM_OPERATOR in one.roles)
        return next((one.name for one in there), "")

    def _frozen(self, now: int, flow: Flow) -> tuple[str, ...]:
        """Return the speaker, if their picture has come for a while and moves on no display."""
        hall, displays = self._keeper.meeting.rooms[HALL], self._reports.displays()
        voice = self._voices.get(hall.speech.person) if hall.speech else None
        party = voice.party if voice and voice.state and hall.scene.follow else ""
        if party not in flow.pictured or not displays or any(party in d.moving for d in displays):
            self._moved = now
        return (party,) if now >= self._moved + OUTAGE else ()

    def _tell(self) -> None:
        afar = dict(self._screens.afar())
        for participant in self._told.keys() | afar.keys():
            screen = participant.screen
            told = self.seen_by(screen.eyes)
            if is_shut_out(self._keeper.meeting, screen):
                told = self._nameless()
            if screen.eyes not in LOOKERS:
                told = _about(told, afar.get(participant, ""))
            if screen.live and told != self._told.get(participant):
                self._told[participant] = told
                participant.tell(told)

    def _act(self, evidence: Evidence) -> None:
        """Ask what follows. The hub that serves a device keeps its clock, so no two contend."""
        meeting, reports = self._keeper.meeting, self._reports
        own = {
            party: one
            for party, one in evidence.sources.items()
            if one in reports.own.sources and (one.attached or not reports.partial)
        }
        clock = clock_command(meeting, replace(evidence, sources=own), self._voices)
        if command := next(iter(releases(meeting, self._voices)), clock):
            self._ask(command, evidence.now)

    def _ask(self, command: Command, now: int) -> None:
        """Ask as the hub; what is refused and still due is asked again after a second."""
        about = derived_id(type(command).__name__, self._keeper.meeting.number)
        if about != self._asked[0] or now >= self._asked[1] + SECOND:
            self._asked = about, now
            self._keeper.ask(Asked(HUB_ACTOR, now), about, command, lambda _outcome: None)


def _about(whole: Audibility, party: str) -> Audibility:
    """Return what concerns one party."""
    voices = {party: whole.voices[party]} if party in whole.voices else {}
    return Audibility(whole.loudspeaker, voices, (party,) if party in whole.ready else ())
