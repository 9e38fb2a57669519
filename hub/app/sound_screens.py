"""Collect microphone and loudspeaker reports from this hub's screens."""

import asyncio
from collections.abc import Iterator
from typing import TYPE_CHECKING, cast

from msgspec.structs import replace

from hub.app.audibility import Source
from hub.app.participant import Participant
from hub.app.sound_reports import Report
from hub.meeting.base import HALL
from hub.meeting.media.admission import is_afar, own_admission
from hub.meeting.media.watchers import watches
from hub.meeting.people import Party
from hub.meeting.state.meeting import Meeting
from hub.meeting.viewers import ViewerKind
from hub.sound_frames import Capture, MuteDisplay, Playback

if TYPE_CHECKING:
    from hub.socket import LiveProtocol

PROBE_SECONDS = 1.0
ANSWER_SECONDS = 3.0


class Display:
    """A hall display. Its last report is valid only while it answers pings."""

    def __init__(self, participant: Participant) -> None:
        self.said: Playback | None = None
        self._connection = cast("LiveProtocol", participant.screen.connection)
        self._probed = 0.0

    def playback(self) -> Playback | None:
        """Return the playback state. A pulled cable closes no socket, so ping the display."""
        if self.said is None:
            return None
        now = asyncio.get_running_loop().time()
        if self._connection.last_seen >= self._probed and now >= self._probed + PROBE_SECONDS:
            self._probed = now
            self._connection.probe()
        return self.said if now < self._probed + ANSWER_SECONDS else Playback("unconnected")


class SoundScreens:
    """One meeting's remote devices and hall displays."""

    def __init__(self) -> None:
        self._sources: dict[Participant, Source] = {}
        self._detached: dict[str, Source] = {}  # the last of each party
        self._displays: dict[Participant, Display] = {}

    def join(self, participant: Participant) -> None:
        if participant.screen.viewer is ViewerKind.HALL and participant.screen.room == HALL:
            self._displays[participant] = Display(participant)

    def leave(self, participant: Participant, now: int, *, signed_in: bool) -> None:
        """Remove a screen, and remember whether it left or was cut off."""
        self._displays.pop(participant, None)
        source = self._sources.pop(participant, None)
        if source is None or participant.replaced:
            return
        closed = cast("LiveProtocol", participant.screen.connection).page_closed
        if source.capture.microphone != "left" and (closed or not signed_in):
            capture = source.capture if signed_in else Capture("left")
            source = replace(source, capture=capture, closed=True, at=now)
        last = self._detached.get(source.party, source)
        if source.at >= last.at:  # a dead socket may be noticed long after its successor has gone
            self._detached[source.party] = replace(source, attached=False)

    def capture(self, meeting: Meeting, participant: Participant, frame: Capture, now: int) -> None:
        """Store a microphone report, if the screen may join remotely."""
        if party := _party(meeting, participant):
            self._sources[participant] = Source(party=party, capture=frame, at=now)

    def playback(self, participant: Participant, frame: Playback) -> None:
        """Store a loudspeaker report, if the screen is a hall display."""
        if participant in self._displays:
            self._displays[participant].said = frame

    def follow(self, meeting: Meeting) -> None:
        """Drop reports from screens that may no longer send as the same party."""
        sources = self._sources.items()
        self._sources = {
            participant: source
            for participant, source in sources
            if _party(meeting, participant) == source.party
        }

    def forget(self, current: dict[str, Source], before: int) -> None:
        """Drop disconnected sources that were replaced or belong to an earlier sitting."""
        detached = self._detached.items()
        self._detached = {
            party: source
            for party, source in detached
            if source.at >= max(current[party].at, before)
        }

    def afar(self) -> Iterator[tuple[Participant, str]]:
        """Yield each screen that reports a microphone, with its party."""
        return ((participant, source.party) for participant, source in self._sources.items())

    def report(self) -> Report:
        attached = (
            replace(source, sends=bool(participant.sends))
            for participant, source in self._sources.items()
            if not participant.replaced
        )
        displays = {one.screen: display.playback() for one, display in self._displays.items()}
        mute = tuple(
            MuteDisplay(screen.name, playback.state)
            for screen, playback in displays.items()
            if playback and playback.state != "plays"
        )
        return Report((*attached, *self._detached.values()), tuple(displays.values()), mute)


def _party(meeting: Meeting, participant: Participant) -> str:
    person = participant.screen.person
    if watches(meeting, person) and own_admission(meeting, person) is not None:
        # An observer sends no media, so its report is the request to join.
        return Party(person=person).key
    party = participant.sender(place=False) or participant.sender(place=True)
    return party.key if party and is_afar(meeting, party) else ""
