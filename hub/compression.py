"""Compress snapshots for screens that ask for it.

Each part is deflated by itself. So one result serves all screens, and no part's size depends on
another's text. The screen's own part is only stored: its size then says no more than its length.
"""

import struct
import zlib
from collections.abc import Mapping
from functools import lru_cache

from msgspec import json

BINARY_FRAME = 0x82
PIECE_BYTES = 4096  # each piece tells a screen on a slow line that its snapshot is still coming
PARTS_KEPT = 64
STORED_BYTES = 0xFFFF  # the most that one stored block holds
LAST_BLOCK = b"\x03\x00"


def compressed_snapshot(
    number: int, shared: Mapping[str, object], own: object, kept: tuple[str, ...] = ()
) -> list[bytes]:
    """Return binary frames that together hold one raw DEFLATE stream.

    The empty frame that ends it is joined to the last, to save a packet that could be lost.
    """
    blocks = [
        _store(b'{"say":"snapshot","number":%d,' % number),
        _deflate("kept", json.encode(kept)) if kept else b"",
        _store(b'"parts":{'),
        *(_deflate(name, json.encode(part)) for name, part in shared.items()),
        _store(b'"own":%b}}' % json.encode(own)),
        LAST_BLOCK,
    ]
    *frames, last = map(_frame, _split(b"".join(blocks), PIECE_BYTES))
    return [*frames, last + _frame(b"")]


@lru_cache(PARTS_KEPT)
def _deflate(name: str, text: bytes) -> bytes:
    deflater = zlib.compressobj(wbits=-zlib.MAX_WBITS)
    return deflater.compress(b'"%b":%b,' % (name.encode(), text)) + deflater.flush(
        zlib.Z_SYNC_FLUSH
    )


def _store(text: bytes) -> bytes:
    """Return uncompressed blocks (RFC 1951, 3.2.4)."""
    blocks = _split(text, STORED_BYTES)
    return b"".join(struct.pack("<BHH", 0, len(it), len(it) ^ 0xFFFF) + it for it in blocks)


def _split(data: bytes, size: int) -> list[bytes]:
    return [data[start : start + size] for start in range(0, len(data), size)]


def _frame(piece: bytes) -> bytes:
    if len(piece) < 126:
        return struct.pack("!BB", BINARY_FRAME, len(piece)) + piece
    return struct.pack("!BBH", BINARY_FRAME, 126, len(piece)) + piece
