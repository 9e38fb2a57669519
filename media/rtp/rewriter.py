"""Rewrites sequence numbers and timestamps so that a slot's sources form one stream."""

from __future__ import annotations

from typing import NamedTuple

from media.rtp import vp8
from media.rtp.wraparound import PICTURE_ID_SPAN, SEQUENCE_SPAN, TIMESTAMP_SPAN

TL0_SPAN = 1 << 8


class StreamPosition(NamedTuple):
    """The newest packet of a stream: its place, time, and the running numbers of its picture."""

    sequence: int
    timestamp: int
    picture_id: int = vp8.NONE
    tl0_pic_idx: int = vp8.NONE


class StreamOffsets:
    """What is added to the numbers of a source so that they go on from the source before it."""

    def __init__(self, sequence: int = 0, timestamp: int = 0) -> None:
        self.sequence = sequence
        self.timestamp = timestamp
        self.picture_id = 0
        self.tl0_pic_idx = 0

    def apply(self, position: StreamPosition) -> StreamPosition:
        """Return how this packet of the source goes out."""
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
        """Go on after `last` (as it went out) with `first` of another source.

        `elapsed` is the time between both on the clock of the samples: what is heard and seen keeps
        its pace over the change, and time never stands still.
        """
        self.sequence = (last.sequence + 1 - first.sequence) % SEQUENCE_SPAN
        self.timestamp = (last.timestamp + max(elapsed, 1) - first.timestamp) % TIMESTAMP_SPAN
        self.picture_id = _following(last.picture_id, first.picture_id, PICTURE_ID_SPAN)
        self.tl0_pic_idx = _following(last.tl0_pic_idx, first.tl0_pic_idx, TL0_SPAN)


def _following(last: int, first: int, span: int) -> int:
    return (last + 1 - first) % span if last >= 0 and first >= 0 else 0
