"""Unwraps RTP sequence numbers and timestamps."""

SEQUENCE_SPAN = 1 << 16  # packets are numbered with 16 bits,
TIMESTAMP_SPAN = 1 << 32  # sampled at times of 32,
PICTURE_ID_SPAN = 1 << 15  # and VP8 pictures are numbered with 15 at most


def unwrap(last: int, wrapped: int, span: int) -> int:
    """Return the number nearest to `last` that is written `short` where numbers wrap at `span`."""
    half = span >> 1
    return last + (wrapped - last + half) % span - half
