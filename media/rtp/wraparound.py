"""Unwraps RTP sequence numbers and timestamps."""

SEQUENCE_SPAN = 1 << 16
TIMESTAMP_SPAN = 1 << 32
PICTURE_ID_SPAN = 1 << 15


def unwrap(last: int, wrapped: int, span: int) -> int:
    """Return the number nearest to `last` that equals `wrapped` modulo `span`."""
    half = span >> 1
    return last + (wrapped - last + half) % span - half
