"""The screens before this hub, and what each may say and has said about sound."""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING, cast

from msgspec.structs import replace

from hub.app.audibility import Source
from hub.app.sound_reports import Report
from hub.meeting.base import HALL
from hub.meeting.eyes import Eyes
from hub.meeting.media.admission import is_afar, own_admission
from hub.meeting.media.watchers import watches
from hub.meeting.people import Party
from hub.sound_frames import Capture, Playback

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.app.participant import Participant
    from hub.meeting.state.meeting import Meeting
    from hub.socket import LiveProtocol

PROBE_SECONDS = 1.0
ANSWER_SECONDS = 3.0


class Display:
    """A display of the plenary hall. Its last word counts only while it answers."""

    def __init__(self, participant: Participant) -> None:
        self.said: Playback | None = None
        self._line = cast("LiveProtocol", participant.screen.line)
        self._probed = 0.0

    def playback(self) -> Playback | None:
        """Return how it plays; a pulled cable closes no socket, so it is pinged."""
        if self.said is None:
            return None
        now = asyncio.get_running_loop().time()
        if self._line.heard >= self._probed and now >= self._probed + PROBE_SECONDS:
            self._probed = now
            self._line.probe()
        return self.said if now < self._probed + ANSWER_SECONDS else Playback("unconnected")


class SoundScreens:
    """One meeting's devices afar and displays in the hall."""

    def __init__(self) -> None:
        self._sources: dict[Participant, Source] = {}
        self._detached: dict[str, Source] = {}  # the last of each party
        self._displays: dict[Participant, Display] = {}

    def join(self, participant: Participant) -> None:
        """Take a screen in."""
        if participant.screen.eyes is Eyes.HALL and participant.screen.room == HALL:
            self._displays[participant] = Display(participant)

    def leave(self, participant: Participant, now: int, *, signed_in: bool) -> None:
        """Let a screen go, and remember how it went."""
        self._displays.pop(participant, None)
        source = self._sources.pop(participant, None)
        if source is None or participant.replaced:
            return
        closed = cast("LiveProtocol", participant.screen.line).page_closed
        if source.capture.microphone != "left" and (closed or not signed_in):
            capture = source.capture if signed_in else Capture("left")
            source = replace(source, capture=capture, closed=True, at=now)
        last = self._detached.get(source.party, source)
        if source.at >= last.at:  # a dead socket may be noticed long after its successor has gone
            self._detached[source.party] = replace(source, attached=False)

    def capture(self, meeting: Meeting, participant: Participant, said: Capture, now: int) -> None:
        """Keep what a screen says of its microphone, if it may enter from afar."""
        if party := _party(meeting, participant):
            self._sources[participant] = Source(party=party, capture=said, at=now)

    def playback(self, participant: Participant, said: Playback) -> None:
        """Keep what a screen says of its loudspeaker, if it is a display of the hall."""
        if participant in self._displays:
            self._displays[participant].said = said

    def follow(self, meeting: Meeting) -> None:
        """Forget the word of screens that may no longer send as whom they did."""
        sources = self._sources.items()
        self._sources = {one: said for one, said in sources if _party(meeting, one) == said.party}

    def forget(self, current: dict[str, Source], before: int) -> None:
        """Forget screens gone that another has followed, or that were of an earlier sitting."""
        detached = self._detached.items()
        self._detached = {
            party: one for party, one in detached if one.at >= max(current[party].at, before)
        }

    def afar(self) -> Iterator[tuple[Participant, str]]:
        """Yield the screens that tell of a microphone, each with its party."""
        return ((one, source.party) for one, source in self._sources.items())

    def report(self) -> Report:
        """Return all of it."""
        here = (
            replace(source, sends=bool(one.sends))
            for one, source in self._sources.items()
            if not one.replaced
        )
        displays = tuple(display.playback() for display in self._displays.values())
        return Report((*here, *self._detached.values()), displays)


def _party(meeting: Meeting, participant: Participant) -> str:
    person = participant.screen.person
    if watches(meeting, person) and own_admission(meeting, person) is not None:
        return Party(person=person).key  # sends nothing, and asks to enter by saying so
    party = participant.sender(place=False) or participant.sender(place=True)
    return party.key if party and is_afar(meeting, party) else ""
