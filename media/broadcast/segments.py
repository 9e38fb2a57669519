"""What the encoder writes to the hub: one line of JSON a segment."""

from msgspec import Struct

SEGMENT_SECONDS = 1.92  # a whole number of AAC frames


class Segment(Struct, frozen=True):
    """The same moments twice as MPEG-TS. `number` is the journal's when its last packet passed."""

    video: bytes
    audio: bytes
    number: int
    heard: bool
    seen: bool
