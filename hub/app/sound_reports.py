"""What screens have said of their microphones and loudspeakers, here and before other hubs."""

from __future__ import annotations

import time
from typing import TYPE_CHECKING, get_args

import msgspec
from msgspec import Struct

from hub.app.audibility import Source
from hub.app.presence import KEPT_SECONDS, SAY_SECONDS
from hub.bus import Topic
from hub.sound_frames import LoudspeakerState, Playback, PlaybackState, Remind

if TYPE_CHECKING:
    from hub.bus import Bus


class Report(Struct, frozen=True):
    """What one hub knows; a display of the hall that tells nothing stands there as None."""

    sources: tuple[Source, ...] = ()
    displays: tuple[Playback | None, ...] = ()


_encode = msgspec.msgpack.Encoder().encode
decode = msgspec.msgpack.Decoder(tuple[int, Report, Remind | None]).decode


class Reports:
    """The reports of all hubs on one meeting; `shared` says that there may be other hubs."""

    def __init__(self, meeting: int, bus: Bus, *, shared: bool) -> None:
        self.own = Report()
        self._meeting, self._bus, self._shared = meeting, bus, shared
        self._others: dict[str, tuple[float, Report]] = {}  # and until when each counts
        self._said_at = 0.0

    def say(self, report: Report, remind: Remind | None = None) -> None:
        """Tell the other hubs what has changed, and all of it now and then."""
        now, changed = time.monotonic(), report != self.own
        self.own = report
        self._others = {hub: said for hub, said in self._others.items() if said[0] > now}
        if self._bus.carries and (changed or remind or now >= self._said_at + SAY_SECONDS):
            self._said_at = now
            self._bus.say(Topic.SOUND, _encode((self._meeting, report, remind)))

    def hear(self, hub: str, report: Report) -> None:
        """Take in another hub's report."""
        self._others[hub] = time.monotonic() + KEPT_SECONDS, report

    @property
    def partial(self) -> bool:
        """Whether there may be screens of which this hub can't hear."""
        return self._shared and not self._bus.carries

    def sources(self) -> dict[str, Source]:
        """Return the device that speaks for each party: a second tab does not unseat the first."""
        every = (source for report in self._all() for source in report.sources)
        return {source.party: source for source in sorted(every, key=_rank)}

    def displays(self) -> list[Playback]:
        """Return what the displays of the hall say."""
        return [one for report in self._all() for one in report.displays if one]

    def loudspeaker(self) -> LoudspeakerState:
        """Return how the best display of the hall plays."""
        states = [one.state for one in self.displays()]
        untold = self.partial or any(None in report.displays for report in self._all())
        if untold and "plays" not in states:
            return "unknown"
        return min(states, key=get_args(PlaybackState).index) if states else "no_display"

    def _all(self) -> list[Report]:
        return [self.own, *(report for _, report in self._others.values())]


def _rank(source: Source) -> tuple[bool, bool, int]:
    return source.present, source.present and source.sends, source.at
