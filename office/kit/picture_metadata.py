"""Removes the notes of cameras and editors from a picture's file, without decoding its pixels.

A note is whatever is not needed to draw the picture: Exif, XMP, IPTC, comments, thumbnails and
data after its end. It is telling unless it only gives sizes, colours or a program's name.
"""

import re
import struct
from collections.abc import Iterator
from typing import NamedTuple

JPEG, PNG = b"\xff\xd8\xff", b"\x89PNG\r\n\x1a\n"
_JP2, _CODESTREAM = b"\0\0\0\x0cjP  \r\n\x87\n", b"\xff\x4f\xff\x51"
_MARKER = re.compile(rb"\xff[^\x00\x01\xd0-\xd8\xff]")  # the others have no length
_END, _COMMENT, _EXIF = 0xD9, 0xFE, b"Exif\0\0"
_PNG_CHUNKS = b"IHDR PLTE IDAT IEND tRNS gAMA cHRM sRGB iCCP cICP sBIT bKGD pHYs acTL fcTL fdAT"
_JP2_NOTES = (b"xml ", b"uuid", b"uinf", b"jp2i", b"asoc", b"lbl ", b"free", b"jumb")
_ENCODER = re.compile(
    rb"(Created (with GIMP|by OpenJPEG version)|CREATOR: gd-jpeg|LEAD Technologies Inc\. V|Lavc"
    rb"|Intel\(R\) JPEG Library, version|AppleMark|Kakadu-v|Creator: JasPer Version)"
    rb"(\(using IJG JPEG v\d+\)|(default )?quality|[\W\dv])*"
)
_ORIENTATION, _EXIF_DIRECTORY = 0x0112, 0x8769
# Sizes, resolution, colours, versions, the program and when it saved the file.
_TECHNICAL = frozenset(
    (
        *(*range(0x0100, 0x0104), 0x0106, _ORIENTATION, 0x0115, *range(0x011A, 0x011D), 0x0128),
        *(0x0131, 0x0132, 0x0213, 0x0301, 0x0303, *range(0x5110, 0x5113), _EXIF_DIRECTORY),
        *(0x9000, 0x9101, *range(0xA000, 0xA004)),
    )
)


class Bare(NamedTuple):
    """A picture without its notes, and whether one of them was telling."""

    content: bytes
    was_telling: bool = False


def without_notes(content: bytes, *, keep_orientation: bool = True) -> Bare:
    """Return a JPEG, JPEG 2000 or PNG without its notes, and any other content as it is."""
    if content.startswith(JPEG):
        return _bare_jpeg(content, keep_orientation)
    if content.startswith(PNG):
        return _bare_png(content)
    if content.startswith(_CODESTREAM):
        return _bare_codestream(content)
    return _bare_jp2(content) if content.startswith(_JP2) else Bare(content)


def _bare_jpeg(content: bytes, keep_orientation: bool) -> Bare:
    """Strip a JPEG. Notes may also stand between the scans of a progressive one."""
    kept, at, is_telling = [content[:2]], 2, False
    in_scan = False
    while marker := _MARKER.search(content, at):
        start, kind = marker.start(), marker[0][1]
        kept += [content[at:start]] * in_scan
        if kind == _END:
            is_telling |= bool(content[start + 2 :].strip(b"\0\xff\r\n "))
            return Bare(b"".join((*kept, marker[0])), is_telling)
        at = start + 2 + max(int.from_bytes(content[start + 2 : start + 4]), 2)
        body, in_scan = content[start + 4 : at], kind == 0xDA
        if kind == 0xE0 and body.startswith(b"JFIF\0"):
            kept.append(_segment(kind, body[:12] + b"\0\0"))  # without its thumbnail
            is_telling |= len(body) > 16
        elif kind == 0xE1 and body.startswith(_EXIF):
            tags = dict(_exif_tags(body[len(_EXIF) :]))
            is_telling |= not tags.keys() <= _TECHNICAL
            if keep_orientation and 1 < (orientation := tags.get(_ORIENTATION, 1)) <= 8:
                entry = struct.pack(">IHHHIHHI", 8, 1, _ORIENTATION, 3, 1, orientation, 0, 0)
                kept.append(_segment(kind, _EXIF + b"MM\0*" + entry))
        elif kind == 0xEE and body.startswith(b"Adobe"):  # says how the colours are coded
            kept.append(_segment(kind, body[:12]))
        elif kind < 0xE0 or (kind == 0xE2 and body.startswith(b"ICC_PROFILE\0")):
            kept.append(content[start:at])
        else:
            is_quality = body.startswith(b"Ducky") and len(body) <= 15
            is_telling |= not (is_quality or (kind == _COMMENT and _ENCODER.fullmatch(body)))
    return Bare(b"".join((*kept, content[at:] * in_scan)), is_telling)


def _segment(kind: int, body: bytes) -> bytes:
    return struct.pack(">BBH", 0xFF, kind, len(body) + 2) + body


def _exif_tags(tiff: bytes) -> Iterator[tuple[int, int]]:
    """Yield each tag with its value as a short number. A thumbnail or damage gives the tag -1."""
    order = "<" if tiff.startswith(b"II") else ">"
    try:
        first = dict(_directory(tiff, order, struct.unpack_from(f"{order}I", tiff, 4)[0]))
        yield from ((tag, value[0]) for tag, value in first.items())
        if pointer := first.get(_EXIF_DIRECTORY):
            yield from ((tag, value[0]) for tag, value in _directory(tiff, order, pointer[1]))
    except struct.error:
        yield -1, 0


def _directory(tiff: bytes, order: str, start: int) -> Iterator[tuple[int, tuple[int, int]]]:
    """Yield the tags of one Exif directory, each with its value as a short and a long number."""
    end = start + 2 + 12 * struct.unpack_from(f"{order}H", tiff, start)[0]
    for at in range(start + 2, end, 12):
        tag, _, _, short = struct.unpack_from(f"{order}HHIH", tiff, at)
        yield tag, (short, struct.unpack_from(f"{order}I", tiff, at + 8)[0])
    if any(tiff[end : end + 4]):  # the next one describes a thumbnail
        yield -1, (0, 0)


def _bare_png(content: bytes) -> Bare:
    kept, at, is_telling = [PNG], len(PNG), False
    while at < len(content):
        kind, end = content[at + 4 : at + 8], at + 12 + int.from_bytes(content[at : at + 4])
        if kind in _PNG_CHUNKS.split():
            kept.append(content[at:end])
        else:
            is_telling |= kind != b"tIME" and not content.startswith(b"Software\0", at + 8)
        if kind == b"IEND":
            return Bare(b"".join(kept), is_telling or end < len(content))
        at = end
    return Bare(b"".join(kept), is_telling)


def _bare_jp2(content: bytes) -> Bare:
    """Strip a JPEG 2000 file, which is a row of boxes around a codestream."""
    kept, at, is_telling = list[bytes](), 0, False
    while at < len(content):
        size, kind, start = int.from_bytes(content[at : at + 4]), content[at + 4 : at + 8], at + 8
        if size == 1:
            size, start = int.from_bytes(content[start : start + 8]), start + 8
        end = at + size if size >= 8 else len(content)
        if kind == b"jp2c":
            stream = _bare_codestream(content[start:end])
            kept += [(len(stream.content) + 8).to_bytes(4), kind, stream.content]
            return Bare(b"".join(kept), is_telling or stream.was_telling or end < len(content))
        is_telling |= kind in _JP2_NOTES
        kept += [content[at:end]] * (kind not in _JP2_NOTES)
        at = end
    return Bare(b"".join(kept), is_telling)


def _bare_codestream(content: bytes) -> Bare:
    """Blank the comments of a JPEG 2000 codestream in place, since its tiles state their length."""
    result, at, tile_end, is_telling = bytearray(content), 2, 0, False
    while content[at : at + 1] == b"\xff" and at + 4 <= len(content) and content[at + 1] != _END:
        kind, end = content[at + 1], at + 2 + int.from_bytes(content[at + 2 : at + 4])
        if kind == 0x90:  # a tile begins; the last one may leave its length open
            length = int.from_bytes(content[at + 6 : at + 10])
            tile_end = at + length if length else content.find(b"\xff\xd9", at)
        elif kind == 0x93:  # its data follows
            end = tile_end if tile_end > at else len(content)
        elif kind == 0x64 and (words := content[at + 6 : end]).strip():
            is_telling |= not _ENCODER.fullmatch(words)
            result[at + 6 : end] = b" " * len(words)
        at = end
    if content[at : at + 2] != b"\xff\xd9":
        return Bare(bytes(result), is_telling)
    return Bare(bytes(result[: at + 2]), is_telling or bool(content[at + 2 :].strip(b"\0\r\n ")))
