"""The hot path: rewrites, encrypts and sends one RTP packet to each consumer.

Each consumer has its own numbering and SRTP key. All use one buffer, to avoid allocations.
"""

from collections.abc import Callable, Iterable
from struct import Struct as Layout
from typing import Any

from media.rtp.packet import HEADER
from media.rtp.retransmission import ForwardedPacket
from media.rtp.rewriter import TL0_SPAN, StreamOffsets
from media.rtp.vp8 import Descriptor
from media.rtp.wraparound import PICTURE_ID_SPAN
from media.transport.srtp import MAX_PLAIN_BYTES, OUT, protect

WRITE_HEADER = Layout("!BBHLL").pack_into
WRITE_UINT16 = Layout("!H").pack_into
PACK_UINT16 = Layout("!H").pack


class Consumer:
    """The sending side of one slot: its SSRC, payload type, key and destination."""

    def __init__(
        self, handle: Any, ssrc: int, payload_type: int, rtx: tuple[int, int] | None
    ) -> None:
        self.handle = handle
        self.ssrc, self.payload_type = ssrc, payload_type
        self.rtx = rtx  # SSRC and payload type for retransmissions
        self.offsets = StreamOffsets()
        self.first_sequence = 0  # of the current source
        self.send: Callable[[memoryview, Any], object] = _not_connected
        self.address: Any = None
        self.unsent = self.retransmitted = 0
        self._rtx_sequence = 0

    def retransmit(self, packet: ForwardedPacket, descriptor: Descriptor | None) -> None:
        """Resend a packet, as RTX (RFC 4588) if that was negotiated."""
        offsets = self.offsets
        sequence, timestamp = (
            (packet.sequence + offsets.sequence) & 0xFFFF,
            (packet.timestamp + offsets.timestamp) & 0xFFFFFFFF,
        )
        ssrc, payload_type = self.rtx or (self.ssrc, self.payload_type)
        original = b""
        if self.rtx is not None:
            original, sequence, self._rtx_sequence = (
                PACK_UINT16(sequence),
                self._rtx_sequence,
                (self._rtx_sequence + 1) & 0xFFFF,
            )
        end = HEADER + len(original) + len(packet.payload)
        if end > MAX_PLAIN_BYTES:
            return
        WRITE_HEADER(OUT, 0, 0x80, packet.marker << 7 | payload_type, sequence, timestamp, ssrc)
        OUT[HEADER:end] = original + packet.payload
        if descriptor is not None and (offsets.picture_id or offsets.tl0_pic_idx):
            rewrite_vp8(descriptor, offsets, HEADER + len(original))
        self.retransmitted += 1
        self.protect_and_send(end)

    def protect_and_send(self, end: int) -> None:
        """Encrypt and send the packet in the shared buffer."""
        try:
            if length := protect(self.handle, end):
                self.send(OUT[:length], self.address)
        except OSError:  # the socket buffer is full
            self.unsent += 1


def fan_out(
    packet: ForwardedPacket,
    descriptor: Descriptor | None,
    consumers: Iterable[Consumer],
    *,
    newest: bool,
) -> None:
    """Send a packet to all consumers. A late one goes only to those attached before it."""
    sequence, timestamp, payload = packet.sequence, packet.timestamp, packet.payload
    end, marker = HEADER + len(payload), packet.marker << 7
    if end > MAX_PLAIN_BYTES:
        return
    if not newest:
        consumers = [entry for entry in consumers if entry.first_sequence <= sequence]
    for consumer in consumers:
        offsets = consumer.offsets
        WRITE_HEADER(
            OUT,
            0,
            0x80,
            marker | consumer.payload_type,
            (sequence + offsets.sequence) & 0xFFFF,
            (timestamp + offsets.timestamp) & 0xFFFFFFFF,
            consumer.ssrc,
        )
        OUT[HEADER:end] = payload
        if descriptor is not None and (offsets.picture_id or offsets.tl0_pic_idx):
            rewrite_vp8(descriptor, offsets, HEADER)
        consumer.protect_and_send(end)


def rewrite_vp8(descriptor: Descriptor, offsets: StreamOffsets, start: int) -> None:
    """Shift the picture id and TL0PICIDX in the shared buffer, whose payload is at `start`."""
    if descriptor.picture_id >= 0:
        picture_id = (descriptor.picture_id + offsets.picture_id) % PICTURE_ID_SPAN
        if descriptor.long_picture_id:
            WRITE_UINT16(OUT, start + descriptor.picture_id_at, 0x8000 | picture_id)
        else:
            OUT[start + descriptor.picture_id_at] = picture_id & 0x7F
    if descriptor.tl0_pic_idx >= 0:
        OUT[start + descriptor.tl0_pic_idx_at] = (
            descriptor.tl0_pic_idx + offsets.tl0_pic_idx
        ) % TL0_SPAN


def _not_connected(data: memoryview, address: Any) -> object:
    raise OSError("not connected")
