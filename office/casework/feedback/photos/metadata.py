"""Removes a camera's metadata from a photo: place, device and time."""

from hub.errors import UserError

SIDE = 1600
LARGEST_SMALL_JPEG = 400_000  # bytes
_START, _END, _SCAN = b"\xff\xd8", b"\xff\xd9", 0xDA
_FRAME = 0xC0
_PICTURE = {_FRAME, 0xC4, 0xDB, 0xDD}  # frame, tables and restart interval
_METADATA = {0xE0, *range(0xE2, 0xEE), 0xEF, 0xFE}


def clean_photo(content: bytes) -> bytes:
    """Return a JPEG without metadata. One that has to be decoded takes up to a second."""
    if (plain := strip_small_jpeg(content)) is not None:
        return plain
    from office.text.official.pictures import bare_photos

    drawn = bare_photos(content, (SIDE,))
    if not drawn:
        raise UserError("photos.no_picture")
    return drawn[0]


def strip_small_jpeg(content: bytes) -> bytes | None:
    """Strip the metadata from a small JPEG, as our page makes it, without decoding it.

    Return None for any other file. That includes one with Exif, which may say which way is up.
    """
    if len(content) > LARGEST_SMALL_JPEG or not content.startswith(_START):
        return None
    kept, at, framed = [_START], len(_START), False
    while content[at : at + 1] == b"\xff" and at + 4 <= len(content):
        mark, end = content[at + 1], at + 2 + int.from_bytes(content[at + 2 : at + 4])
        if mark == _SCAN:
            last = content.find(_END, end)  # some cameras append their notes
            return b"".join((*kept, content[at:last], _END)) if framed and last > 0 else None
        if mark not in _PICTURE | _METADATA or (mark == _FRAME and not _is_small(content[at:end])):
            return None
        kept += [content[at:end]] if mark in _PICTURE else []
        at, framed = end, framed or mark == _FRAME
    return None


def _is_small(frame: bytes) -> bool:
    return all(0 < int.from_bytes(side) <= SIDE for side in (frame[5:7], frame[7:9]))
