"""One incoming RTP track: checks its gate and forwards its packets."""

from collections.abc import Callable
from typing import Protocol

from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from media.forwarding.source import Source
from media.rtp import vp8
from media.rtp.audio_level import AudioLevel
from media.rtp.feedback import ReportBlock
from media.rtp.packet import RtpPacket
from media.rtp.receive_stream import ReceiveStream
from media.rtp.retransmission import ForwardedPacket
from media.rtp.sender_reports import SenderReport
from media.rtp.sequence import SequenceManager
from media.rtp.wraparound import SEQUENCE_SPAN


class Recorder(Protocol):
    """Receives the packets that pass a gate. `at` is seconds on the monotonic clock."""

    def receive(
        self, party: Party, track: Track, packet: ForwardedPacket, at: float
    ) -> bool | None:
        """Store a packet. Return True to request a key frame of its track."""


class Pipe(Protocol):
    """Passes a track to the other media processes."""

    def send_rtp(self, packet: ForwardedPacket) -> None: ...
    def send_sender_report(self, report: SenderReport) -> None: ...


class Producer(Source):
    """A published track. `send_pli` and `send_nack` send that feedback to its publisher."""

    def __init__(
        self,
        party: Party,
        track: Track,
        send_pli: Callable[[], None],
        send_nack: Callable[[list[int]], None],
    ) -> None:
        super().__init__(party, track, send_pli)
        self.recorder: Recorder | None = None
        self.pipe: Pipe | None = None
        self.level = AudioLevel()
        self.duplicates = 0
        self._stream = ReceiveStream(sends_nacks=self.is_video)
        self._sequence = SequenceManager()
        self._resuming = True  # nothing has been forwarded since the gate opened
        self._send_nack = send_nack

    def set_gate(self, rooms: frozenset[str], now: float, until: float) -> None:
        if not rooms:
            self._resuming = True
        elif not self.rooms and self.is_video:
            self._stream.clear_missing()
        super().set_gate(rooms, now, until)

    def receive(self, packet: RtpPacket, now: float) -> None:
        """Count a packet, and forward it unless it is a duplicate or the gate is closed."""
        number = self._stream.receive(packet.sequence)
        if number is None:
            self.duplicates += 1
        elif not self.is_open(now):
            self.blocked += 1
        elif not packet.payload:
            self._sequence.drop(number)
        else:
            self._forward(number, packet, now)
            self._request_repairs(now)

    def on_sender_report(self, report: SenderReport) -> None:
        """Store the track's sender report, and pass it to other processes."""
        self.report = report
        if self.pipe is not None and self.rooms:
            self.pipe.send_sender_report(report)

    def _forward(self, number: int, packet: RtpPacket, now: float) -> None:
        descriptor = vp8.parse(packet.payload) if self.is_video else None
        if self._resuming:
            if descriptor is not None and not descriptor.key:
                return
            self._sequence.resume(number)
            self._resuming = False
        sequence = self._sequence.map(number)
        if sequence is None:
            return
        forwarded = ForwardedPacket(sequence, packet.timestamp, packet.marker, packet.payload)
        if descriptor is None and packet.level is not None:
            self.level.update(packet.level, now)
        self.forward(forwarded, descriptor, now, newest=sequence == self._sequence.highest)
        if self.pipe is not None:
            self.pipe.send_rtp(forwarded)
        if self.recorder is not None and self.recorder.receive(
            self.party, self.track, forwarded, now
        ):
            self.request_key_frame(now)

    def _request_repairs(self, now: float) -> None:
        """Send NACKs for missing packets, or request a key frame if too many are missing."""
        if self._stream.needs_key_frame:
            self._stream.clear_missing()
            self.request_key_frame(now)
        if missing := self._stream.due_nacks(now):
            self._send_nack([number % SEQUENCE_SPAN for number in missing])

    def tick(self, now: float) -> None:
        super().tick(now)
        if self.is_video and self.rooms:
            self._request_repairs(now)  # repeat NACKs without waiting for the next packet

    def report_block(self, ssrc: int) -> ReportBlock:
        """Return the reception statistics since the last call."""
        stream = self._stream
        return ReportBlock(
            ssrc, stream.fraction_lost(), stream.lost, max(stream.highest, 0) % (1 << 32)
        )
