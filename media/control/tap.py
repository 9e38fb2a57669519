"""Copies what passes into the plenary to the broadcast's encoder, beside the recorder."""

import time
from collections.abc import Callable
from typing import TYPE_CHECKING

from hub.meeting.base import HALL
from hub.meeting.media.gates import Gate, Track
from hub.meeting.people import Party
from media.control.messages import Tap, TappedPacket
from media.forwarding.policy import LEASE_SECONDS, Lease
from media.recording.recorder import Recordable
from media.rtp.retransmission import ForwardedPacket

if TYPE_CHECKING:
    from media.forwarding.producer import Recorder


class Tee:
    """An engine takes one recorder a meeting. While nobody taps, it gets the real one or none."""

    def __init__(self, engine: Recordable, meeting: str) -> None:
        self.lease = Lease()
        self._engine, self._meeting = engine, meeting
        self._recorder: Recorder | None = None
        self._attached: Recorder | None = None
        self._tap: tuple[Tap, Callable[[TappedPacket], None]] | None = None
        self._until = float("-inf")

    def tap(self, request: Tap, send: Callable[[TappedPacket], None]) -> None:
        self._tap, self._until = (request, send), time.monotonic() + 5 * LEASE_SECONDS

    async def record(self, _meeting: str, recorder: Recorder | None, /) -> None:
        self._recorder = recorder
        await self.attach()

    async def attach(self) -> None:
        wanted = self if time.monotonic() < self._until else self._recorder
        if wanted is not self._attached:
            self._attached = wanted
            await self._engine.record(self._meeting, wanted)

    def receive(self, party: Party, track: Track, packet: ForwardedPacket, at: float) -> bool:
        needs_key_frame = bool(self._recorder and self._recorder.receive(party, track, packet, at))
        if self._tap is None or Gate(party, track, HALL) not in self.lease.policy_at(at).open:
            return needs_key_frame
        request, send = self._tap
        on_stage = track is Track.FULL and party in request.stage
        if on_stage or track is Track.VOICE:
            send(TappedPacket(party, track, packet, at, self.lease.number))
        return needs_key_frame or (on_stage and party in request.key_frames_for)
