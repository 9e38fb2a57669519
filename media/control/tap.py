"""Copies what passes into the plenary to the broadcast's encoder, beside the recorder."""

from __future__ import annotations

import time
from typing import TYPE_CHECKING

from hub.meeting.base import HALL
from hub.meeting.media.gates import Gate, Track
from media.control.messages import Tap, Tapped
from media.forwarding.policy import LEASE, Orders

if TYPE_CHECKING:
    from collections.abc import Callable

    from hub.meeting.people import Party
    from media.forwarding.producer import Recorder
    from media.recording.recorder import Recordable
    from media.rtp.retransmission import Kept


class Tee:
    """An engine takes one recorder a meeting. While nobody taps, it gets the real one or none."""

    def __init__(self, engine: Recordable, meeting: str) -> None:
        self.orders = Orders()
        self._engine, self._meeting = engine, meeting
        self._recorder: Recorder | None = None
        self._attached: Recorder | None = None
        self._tap: tuple[Tap, Callable[[Tapped], None]] | None = None
        self._until = float("-inf")

    def tap(self, frame: Tap, send: Callable[[Tapped], None]) -> None:
        self._tap, self._until = (frame, send), time.monotonic() + 5 * LEASE

    async def record(self, _meeting: str, recorder: Recorder | None, /) -> None:
        self._recorder = recorder
        await self.attach()

    async def attach(self) -> None:
        wanted = self if time.monotonic() < self._until else self._recorder
        if wanted is not self._attached:
            self._attached = wanted
            await self._engine.record(self._meeting, wanted)

    def take(self, party: Party, track: Track, kept: Kept, at: float) -> bool:
        wants = bool(self._recorder and self._recorder.take(party, track, kept, at))
        if self._tap is None or Gate(party, track, HALL) not in self.orders.standing(at).open:
            return wants
        frame, send = self._tap
        filmed = track is Track.FULL and party in frame.stage
        if filmed or track is Track.VOICE:
            send(Tapped(party, track, kept, at, self.orders.number))
        return wants or (filmed and party in frame.wanting)
