"""The VP8 payload descriptor: keyframe start, picture id and layer index."""

from typing import NamedTuple

NONE = -1


class Descriptor(NamedTuple):
    """A VP8 payload descriptor (RFC 7741).

    `key` marks the start of a key frame. `picture_id` and `tl0_pic_idx` may be NONE; the `_at`
    fields are their offsets in the payload.
    """

    key: bool
    picture_id: int = NONE
    picture_id_at: int = 0
    long_picture_id: bool = False
    tl0_pic_idx: int = NONE
    tl0_pic_idx_at: int = 0


UNREADABLE = Descriptor(key=False)


def parse(payload: bytes) -> Descriptor:
    """Parse a payload's descriptor. A truncated one gives UNREADABLE."""
    try:
        return _parse(payload)
    except IndexError:
        return UNREADABLE


def _parse(payload: bytes) -> Descriptor:
    first, at = payload[0], 1
    picture_id, picture_id_at, long_picture_id, tl0_pic_idx, tl0_pic_idx_at = (
        NONE,
        0,
        False,
        NONE,
        0,
    )
    if first & 0x80:
        optional, at = payload[1], 2
        if optional & 0x80:
            picture_id_at, picture_id, at = at, payload[at] & 0x7F, at + 1
            long_picture_id = bool(payload[picture_id_at] & 0x80)
            if long_picture_id:
                picture_id, at = picture_id << 8 | payload[at], at + 1
        if optional & 0x40:
            tl0_pic_idx_at, tl0_pic_idx, at = at, payload[at], at + 1
        if optional & 0x30:
            at += 1
    starts_frame = bool(first & 0x10) and not first & 0x07
    key = starts_frame and not payload[at] & 1
    return Descriptor(key, picture_id, picture_id_at, long_picture_id, tl0_pic_idx, tl0_pic_idx_at)


def frame_size(payload: bytes) -> tuple[int, int] | None:
    """Return the width and height of the key frame that starts in this payload, if any."""
    start = payload.find(b"\x9d\x01\x2a", 3, 16)
    if start < 0 or len(payload) < start + 7:
        return None
    width, height = (
        int.from_bytes(payload[at : at + 2], "little") & 0x3FFF for at in (start + 3, start + 5)
    )
    return width, height


def starts_frame(payload: bytes) -> bool:
    """Return whether a frame starts in this payload."""
    return payload[0] & 0x17 == 0x10


def frame_data(payload: bytes) -> bytes:
    """Return the payload without its descriptor."""
    at = 1
    if payload[:1] >= b"\x80" and len(payload) > 1:
        optional, at = payload[1], 2
        if optional & 0x80:
            at += 2 if payload[at : at + 1] >= b"\x80" else 1
        if optional & 0x40:
            at += 1
        if optional & 0x30:
            at += 1
    return payload[at:]
