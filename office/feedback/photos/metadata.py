"""Takes out of a photo what its camera has noted: place, device and time."""

from __future__ import annotations

from hub.errors import UserError

SIDE = 1600
LARGEST_AS_IT_IS = 400_000  # bytes
_START, _END, _SCAN = b"\xff\xd8", b"\xff\xd9", 0xDA
_FRAME = 0xC0
_PICTURE = {_FRAME, 0xC4, 0xDB, 0xDD}  # frame, tables and restart interval
_NOTES = {0xE0, *range(0xE2, 0xEE), 0xEF, 0xFE}


def clean_photo(content: bytes) -> bytes:
    """Return a JPEG of the picture alone. Unless `as_it_is` takes it, that needs up to a second."""
    if (plain := as_it_is(content)) is not None:
        return plain
    from office.official.pictures import bare_photos

    drawn = bare_photos(content, (SIDE,))
    if not drawn:
        raise UserError("photos.no_picture")
    return drawn[0]


def as_it_is(content: bytes) -> bytes | None:
    """Return a small JPEG, as our page makes it, without its notes. It is not decoded.

    One with Exif is left to `cleaned`, since that may say which way is up.
    """
    if len(content) > LARGEST_AS_IT_IS or not content.startswith(_START):
        return None
    kept, at, framed = [_START], len(_START), False
    while content[at : at + 1] == b"\xff" and at + 4 <= len(content):
        mark, end = content[at + 1], at + 2 + int.from_bytes(content[at + 2 : at + 4])
        if mark == _SCAN:
            last = content.find(_END, end)  # some cameras append their notes
            return b"".join((*kept, content[at:last], _END)) if framed and last > 0 else None
        if mark not in _PICTURE | _NOTES or (mark == _FRAME and not _is_small(content[at:end])):
            return None
        kept += [content[at:end]] if mark in _PICTURE else []
        at, framed = end, framed or mark == _FRAME
    return None


def _is_small(frame: bytes) -> bool:
    return all(0 < int.from_bytes(side) <= SIDE for side in (frame[5:7], frame[7:9]))
