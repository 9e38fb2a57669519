"""Rewrites sequence numbers and timestamps so that a slot's sources form one stream."""

from typing import NamedTuple

from media.rtp import vp8
from media.rtp.wraparound import PICTURE_ID_SPAN, SEQUENCE_SPAN, TIMESTAMP_SPAN

TL0_SPAN = 1 << 8


class StreamPosition(NamedTuple):
    """A packet's sequence number, timestamp, VP8 picture id and TL0PICIDX."""

    sequence: int
    timestamp: int
    picture_id: int = vp8.NONE
    tl0_pic_idx: int = vp8.NONE


class StreamOffsets:
    """The offsets that make a source's numbers continue those of the previous source."""

    def __init__(self, sequence: int = 0, timestamp: int = 0) -> None:
        self.sequence = sequence
        self.timestamp = timestamp
        self.picture_id = 0
        self.tl0_pic_idx = 0

    def apply(self, position: StreamPosition) -> StreamPosition:
        """Return a position as it is sent."""
        return StreamPosition(
            (position.sequence + self.sequence) % SEQUENCE_SPAN,
            (position.timestamp + self.timestamp) % TIMESTAMP_SPAN,
            vp8.NONE
            if position.picture_id < 0
            else (position.picture_id + self.picture_id) % PICTURE_ID_SPAN,
            vp8.NONE
            if position.tl0_pic_idx < 0
            else (position.tl0_pic_idx + self.tl0_pic_idx) % TL0_SPAN,
        )

    def continue_after(self, last: StreamPosition, first: StreamPosition, elapsed: int) -> None:
        """Set the offsets so that `first`, of a new source, follows `last` as it was sent.

        `elapsed` is the time between them in RTP units. The timestamp always advances.
        """
        self.sequence = (last.sequence + 1 - first.sequence) % SEQUENCE_SPAN
        self.timestamp = (last.timestamp + max(elapsed, 1) - first.timestamp) % TIMESTAMP_SPAN
        self.picture_id = _following(last.picture_id, first.picture_id, PICTURE_ID_SPAN)
        self.tl0_pic_idx = _following(last.tl0_pic_idx, first.tl0_pic_idx, TL0_SPAN)


def _following(last: int, first: int, span: int) -> int:
    return (last + 1 - first) % span if last >= 0 and first >= 0 else 0
