"""Records the packets that pass the gates, as the hubs' orders say.

This is the part that runs in the forwarding loop. The writer's thread does the slow work.
"""

import asyncio
import time
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple, Protocol

from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from media.forwarding.policy import CLOSED, Lease, Policy
from media.recording.filenames import safe_name
from media.recording.writer import (
    FAILED,
    OpenVoices,
    QueuedPacket,
    StartRecording,
    StopRecording,
    Writer,
)
from media.rtp.retransmission import ForwardedPacket

if TYPE_CHECKING:
    from media.forwarding.producer import Recorder

STOP_SECONDS = 5.0
START_SECONDS = 3.0  # for the writer to open the folder
VIDEO_TIMEOUT_SECONDS = 2.0  # without video, the next party on the stage is recorded
BEHIND_SECONDS = 5.0
INPUT_TIMEOUT_SECONDS = 5.0  # without a packet, the input counts as missing
BEHIND, NOTHING, SOUNDLESS = "behind", "nothing", "soundless"
# Only the large video is recorded, not thumbnails or shared screens.
UNRECORDED = frozenset({Track.THUMBNAIL, Track.SCREEN})


class Recordable(Protocol):
    """An engine, or the `Tee` in front of it."""

    async def record(self, meeting: str, recorder: Recorder | None, /) -> None: ...


class RecordingStatus(NamedTuple):
    """The sitting being recorded, any trouble, and the number of packets lost."""

    recorded: str = ""
    trouble: str = ""
    lost: int = 0


class Recording:
    """One meeting's recorder, behind the gates of whichever engine."""

    def __init__(self, meeting: str, root: Path, writer: Writer) -> None:
        self.lease = Lease()
        self.on = False
        self._meeting, self._root, self._writer = meeting, root, writer
        self._sitting, self._requested_at = "", 0.0
        self._stage: tuple[Party, ...] = ()
        self._voices: frozenset[Party] = frozenset()
        self._last_video_at: dict[Party, float] = {}
        self._last_packet_at: dict[Track, float] = {}
        self._lost, self._lost_at = 0, float("-inf")

    def receive(self, party: Party, track: Track, packet: ForwardedPacket, at: float) -> bool:
        """Queue a packet. Return whether a key frame is needed."""
        if not self.on or track in UNRECORDED:
            return False
        if track is Track.FULL and not self._is_recorded_camera(party, at):
            return False
        self._last_packet_at[track] = at
        if not self._writer.put_packet(QueuedPacket(self._meeting, party, track, packet, at)):
            self._lost += 1
            self._lost_at = at
        return track is Track.FULL and self._meeting in self._writer.needs_key_frame

    def _is_recorded_camera(self, party: Party, at: float) -> bool:
        """Return whether this is the first party on the stage who sends video."""
        self._last_video_at[party] = at
        for entry in self._stage:
            if entry == party:
                return True
            if at - self._last_video_at.get(entry, float("-inf")) < VIDEO_TIMEOUT_SECONDS:
                return False
        return False

    def apply(self, policy: Policy, clock: int) -> None:
        """Start, change or stop the recording as the policy says."""
        recorded = policy.recorded
        sitting = recorded.sitting if recorded else ""
        if sitting != self._sitting:
            self._sitting, self._voices = sitting, frozenset()
            self._requested_at = time.monotonic()
            self._last_video_at.clear()
            self._last_packet_at.clear()
            path = self._root / safe_name(self._meeting) / safe_name(sitting)
            begin = StartRecording(self._meeting, path, clock)
            self._writer.put_command(begin if sitting else StopRecording(self._meeting))
        self.on = bool(sitting)
        self._stage = recorded.stage if recorded else ()
        voices = frozenset(gate.party for gate in policy.open if gate.track is Track.VOICE)
        if self.on and voices != self._voices:
            self._voices = voices
            self._writer.put_command(OpenVoices(self._meeting, voices))

    def status(self, now: float) -> RecordingStatus:
        """Return what is recorded just now."""
        if not self.on:
            return RecordingStatus()
        trouble = self._writer.trouble.get(self._meeting)
        if not self._writer.is_alive() or (
            trouble is None and now - self._requested_at > START_SECONDS
        ):
            trouble = FAILED
        if trouble or trouble is None:
            return RecordingStatus(trouble=trouble or "")
        behind = BEHIND if now - self._lost_at < BEHIND_SECONDS else ""
        return RecordingStatus(self._sitting, behind or self._missing_input(now), self._lost)

    def _missing_input(self, now: float) -> str:
        """Return which input is missing, if any."""
        active = {
            track for track, at in self._last_packet_at.items() if now - at < INPUT_TIMEOUT_SECONDS
        }
        if Track.VOICE in active:
            return ""
        return SOUNDLESS if active else NOTHING


class Recordings:
    """The recordings of all meetings, by the orders of their hubs."""

    def __init__(
        self, root: Path, min_free_bytes: int, over_quota: Callable[[], bool] = lambda: False
    ) -> None:
        self._root = root
        self._writer = Writer(root, min_free_bytes, over_quota)
        self._recordings: dict[str, Recording] = {}

    async def order(
        self, engine: Recordable, meeting: str, number: int, policy: Policy, clock: int
    ) -> None:
        """Apply an order, with the same numbering and lease as the gates."""
        recording = self._recordings.get(meeting)
        if recording is None:
            if policy.recorded is None:
                return
            recording = self._begin(meeting)
        now, was = time.monotonic(), recording.on
        if not recording.lease.renew(number, policy, now):
            return
        recording.apply(recording.lease.policy_at(now), clock)
        if recording.on != was:
            await engine.record(meeting, recording if recording.on else None)

    def expire(self) -> None:
        """Stop the recordings whose lease has expired. Called a few times a second."""
        now = time.monotonic()
        for recording in self._recordings.values():
            if recording.on and recording.lease.expired(now):
                recording.apply(CLOSED, 0)

    def status(self, meeting: str) -> RecordingStatus:
        """Return what is recorded of a meeting just now."""
        recording = self._recordings.get(meeting)
        return recording.status(time.monotonic()) if recording else RecordingStatus()

    async def aclose(self) -> None:
        """End all files."""
        await asyncio.to_thread(self._writer.stop, STOP_SECONDS)

    def _begin(self, meeting: str) -> Recording:
        if not self._writer.is_alive() and not self._recordings:
            self._writer.start()
        self._recordings[meeting] = recording = Recording(meeting, self._root, self._writer)
        return recording
