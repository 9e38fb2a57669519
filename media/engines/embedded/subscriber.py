"""A peer that receives tracks in fixed slots whose sources change."""

import secrets
from collections.abc import Callable, Sequence
from itertools import batched

from hub.meeting.people import Party
from media.forwarding.consumer import Consumer
from media.forwarding.policy import Policy, SourceKey
from media.forwarding.source import Source
from media.rtp import vp8
from media.rtp.feedback import Feedback, KeyFrameRequest, LossReport, Nack
from media.rtp.rewriter import StreamOffsets, StreamPosition
from media.rtp.sender_reports import SenderReport
from media.rtp.token_bucket import TokenBucket
from media.transport import rtcp
from media.transport.sdp import (
    Description,
    OfferedSlot,
    Section,
    check_answer,
    codec_of,
)
from media.transport.udp import UdpPath, UdpPort
from media.transport.webrtc import WebRtcTransport

CLOCK_RATES = {"audio": 48_000, "video": 90_000}  # Hz
RTX_PER_SECOND, RTX_BURST = 400, 200  # retransmissions to one subscriber
REPORTS_PER_PACKET = 30
HIGH_LOSS = 5  # of 256; above it we retransmit twice, as a second NACK would be late


class Slot:
    """A negotiated outgoing stream whose source can change without renegotiation."""

    def __init__(self, kind: str, stream: str) -> None:
        ssrc, rtx = (secrets.randbelow(1 << 31) + 1 for _ in range(2))
        self.kind = kind
        self.offered = OfferedSlot(kind, stream, ssrc, rtx)
        self.selected: SourceKey | None = None
        self.wanted: Source | None = None
        self.source: Source | None = None
        self.consumer: Consumer | None = None
        self._types: tuple[int, tuple[int, int] | None] = (0, None)
        self._last: tuple[StreamPosition, float] | None = None

    def accept(self, section: Section) -> None:
        """Adopt the payload types of the answer's section."""
        payload_type = section.payload_type(codec_of(self.kind)) or 0
        rtx_type = section.rtx_payload_type(payload_type)
        rtx = None if rtx_type is None else (self.offered.rtx_ssrc, rtx_type)
        self._types = payload_type, rtx

    def on_connected(self, handle: object) -> None:
        """Create the consumer, now that there are SRTP keys."""
        self.consumer = Consumer(handle, self.offered.ssrc, *self._types)

    def attach(self, source: Source, first: StreamPosition, now: float) -> Consumer:
        """Switch to a source, continuing the previous one's sequence numbers and timestamps."""
        self.detach()
        assert self.consumer is not None
        if self._last is not None:
            before, at = self._last
            elapsed = int((now - at) * CLOCK_RATES[self.kind])
            self.consumer.offsets.continue_after(before, first, elapsed)
        self.consumer.first_sequence = first.sequence
        self.source = source
        return self.consumer

    def detach(self) -> None:
        """Stop forwarding the current source."""
        source, self.source = self.source, None
        if source is None or self.consumer is None:
            return
        source.consumers.remove(self.consumer)
        if source.position is not None:
            self._last = self.consumer.offsets.apply(source.position), source.last_packet_at

    def reconcile(self, now: float, allowed: Callable[[Source], bool]) -> None:
        """Detach a source that is no longer allowed, and wait for the wanted one if it is."""
        if self.source is not None and (self.wanted is None or not allowed(self.source)):
            self.detach()
        if self.wanted is None or self.wanted is self.source or self.consumer is None:
            return
        if allowed(self.wanted):
            self.wanted.add_waiting(self, now)
        else:
            self.wanted.remove_waiting(self)

    def set_wanted(self, wanted: Source | None) -> None:
        """Set the next source. The current one runs until that can start."""
        if self.wanted is not None and self.wanted is not wanted:
            self.wanted.remove_waiting(self)
        self.wanted = wanted

    def sender_report(self) -> bytes:
        """Return the RTCP sender report that the peer needs for lip sync."""
        source, consumer = self.source, self.consumer
        if source is None or consumer is None or source.report is None:
            return b""
        report: SenderReport = source.report.shifted(consumer.offsets.timestamp)
        ssrc = self.offered.ssrc
        return rtcp.sender_report(ssrc, report.ntp, report.timestamp, source.packets, source.octets)


class Subscriber:
    """A subscribing peer. It receives only tracks whose gates open into its room."""

    def __init__(
        self,
        udp: UdpPort,
        party: Party,
        room: str,
        slots: Sequence[Slot],
        on_closed: Callable[[str], None],
    ) -> None:
        self.transport = WebRtcTransport(udp, self)
        self.party, self.room, self.slots = party, room, tuple(slots)
        self.worst_loss = self.loss = 0
        self._on_closed = on_closed
        self._by_ssrc = {slot.offered.ssrc: slot for slot in slots}
        self._rtx_budget = TokenBucket(RTX_PER_SECOND, RTX_BURST)

    def offered(self) -> list[OfferedSlot]:
        return [slot.offered for slot in self.slots]

    def accept(self, description: Description) -> None:
        """Adopt the peer's answer. Raise BadDescription if it does not match the offer."""
        check_answer(description, [slot.kind for slot in self.slots])
        for slot, section in zip(self.slots, description.sections, strict=True):
            slot.accept(section)

    def on_connected(self) -> None:
        """Activate the slots, now that there are SRTP keys."""
        if self.transport.srtp is not None and self.transport.path is not None:
            for slot in self.slots:
                slot.on_connected(self.transport.srtp.handle)
            self.on_path_changed(self.transport.path)

    def reconcile(self, policy: Policy, now: float) -> None:
        """Give each slot what the policy allows, and nothing else."""

        def allowed(source: Source) -> bool:
            return source.may_reach(self.party, self.room, policy)

        for slot in self.slots:
            slot.reconcile(now, allowed)

    # TransportListener interface.

    def on_rtp(self, data: bytes, now: float) -> None:
        """Ignore RTP: a subscriber has none to send."""

    def on_rtcp(self, feedback: Feedback, now: float) -> None:
        slot = self._by_ssrc.get(getattr(feedback, "ssrc", -1))
        if slot is None or slot.source is None or slot.consumer is None:
            return
        if isinstance(feedback, KeyFrameRequest):
            slot.source.request_key_frame(now)
        elif isinstance(feedback, Nack):
            self._retransmit(slot.source, slot.consumer, feedback, now)
        elif isinstance(feedback, LossReport):
            self.loss = feedback.fraction_lost
            self.worst_loss = max(self.worst_loss, self.loss)

    def on_path_changed(self, path: UdpPath) -> None:
        for slot in self.slots:
            if slot.consumer is not None:
                slot.consumer.send, slot.consumer.address = path.socket.sendto, path.address

    def on_closed(self, reason: str) -> None:
        self._on_closed(reason)

    def _retransmit(self, source: Source, consumer: Consumer, nack: Nack, now: float) -> None:
        offsets: StreamOffsets = consumer.offsets
        times = 2 if self.loss > HIGH_LOSS else 1
        for sequence in nack.sequences * times:
            packet = source.cache.find((sequence - offsets.sequence) & 0xFFFF)
            if (
                packet is not None
                and packet.sequence >= consumer.first_sequence
                and self._rtx_budget.take(now)
            ):
                consumer.retransmit(packet, vp8.parse(packet.payload))

    def send_reports(self, now: float) -> None:
        """Send the slots' sender reports. Called once a second."""
        reports = [report for slot in self.slots if (report := slot.sender_report())]
        for batch in batched(reports, REPORTS_PER_PACKET, strict=False):
            self.transport.send_rtcp(b"".join(batch))

    def detach_all(self) -> None:
        """Empty all slots."""
        for slot in self.slots:
            slot.selected = None
            slot.set_wanted(None)
            slot.detach()
