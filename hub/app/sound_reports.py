"""Share screens' microphone and loudspeaker reports between hubs."""

import time
from typing import get_args

import msgspec
from msgspec import Struct

from hub.app.audibility import Source
from hub.app.presence import EXPIRY_SECONDS, PUBLISH_SECONDS
from hub.bus import Bus, Topic
from hub.sound_frames import LoudspeakerState, MuteDisplay, Playback, PlaybackState, Remind


class Report(Struct, frozen=True):
    """One hub's report. None stands for a hall display that has not reported."""

    sources: tuple[Source, ...] = ()
    displays: tuple[Playback | None, ...] = ()
    mute: tuple[MuteDisplay, ...] = ()


_encode = msgspec.msgpack.Encoder().encode
decode = msgspec.msgpack.Decoder(tuple[int, Report, Remind | None]).decode


class Reports:
    """The reports of all hubs on one meeting; `shared` says that there may be other hubs."""

    def __init__(self, meeting: int, bus: Bus, *, shared: bool) -> None:
        self.own = Report()
        self._meeting = meeting
        self._bus = bus
        self._shared = shared
        self._others: dict[str, tuple[float, Report]] = {}  # with their expiry times
        self._published_at = 0.0

    def publish(self, report: Report, remind: Remind | None = None) -> None:
        """Publish the local report when it changes, and periodically."""
        now = time.monotonic()
        changed = report != self.own
        self.own = report
        self._others = {hub: entry for hub, entry in self._others.items() if entry[0] > now}
        if self._bus.connected and (
            changed or remind or now >= self._published_at + PUBLISH_SECONDS
        ):
            self._published_at = now
            self._bus.send(Topic.SOUND, _encode((self._meeting, report, remind)))

    def on_bus_message(self, hub: str, report: Report) -> None:
        """Store another hub's report."""
        self._others[hub] = time.monotonic() + EXPIRY_SECONDS, report

    @property
    def partial(self) -> bool:
        """Whether reports from other hubs may be missing."""
        return self._shared and not self._bus.connected

    def sources(self) -> dict[str, Source]:
        """Return each party's active device. A second tab does not displace the first."""
        sources = (source for report in self._all() for source in report.sources)
        return {source.party: source for source in sorted(sources, key=_rank)}

    def displays(self) -> list[Playback]:
        """Return the hall displays' playback reports."""
        return [playback for report in self._all() for playback in report.displays if playback]

    def loudspeaker(self) -> LoudspeakerState:
        """Return the best playback state among the hall displays."""
        states = [playback.state for playback in self.displays()]
        incomplete = self.partial or any(None in report.displays for report in self._all())
        if incomplete and "plays" not in states:
            return "unknown"
        return min(states, key=get_args(PlaybackState).index) if states else "no_display"

    def mute_displays(self) -> tuple[MuteDisplay, ...]:
        """Return the displays that play nothing while another one plays."""
        if self.loudspeaker() != "plays":
            return ()
        mute = (display for report in self._all() for display in report.mute)
        return tuple(sorted(mute, key=lambda display: display.name))

    def _all(self) -> list[Report]:
        return [self.own, *(report for _, report in self._others.values())]


def _rank(source: Source) -> tuple[bool, bool, int]:
    return source.present, source.present and source.sends, source.at
