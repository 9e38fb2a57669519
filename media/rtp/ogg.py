"""Writes Opus packets as Ogg pages (RFC 7845); a truncated file still plays."""

import zlib
from struct import Struct as Layout

HEADER = Layout("<4sBBqLLLB")
HEAD = Layout("<8sBBHLhB")
CHECKSUM_AT = 22
MAX_SEGMENTS = 255  # of one page
FIRST, LAST, MIDDLE = 2, 4, 0
PRE_SKIP = 312  # samples that a decoder discards at the start: 6.5 ms
VENDOR = b"nghitruong"
# Ogg counts its checksum the other way round than everybody else: so does this table with bytes.
REVERSED = bytes(int(f"{value:08b}"[::-1], 2) for value in range(256))
ALL = 0xFFFFFFFF


def checksum(data: bytes) -> int:
    """Return the checksum of a page whose own field for it is zero."""
    reflected = zlib.crc32(data.translate(REVERSED), ALL) ^ ALL
    return int.from_bytes(reflected.to_bytes(4, "little").translate(REVERSED), "big")


class OggWriter:
    """One file's pages, in their order."""

    def __init__(self, serial: int) -> None:
        self._serial = serial
        self._number = 0
        self._lacing = bytearray()
        self._packets: list[bytes] = []
        self._granule = 0

    def headers(self, channels: int) -> bytes:
        """Return the pages before the first sound."""
        head = HEAD.pack(b"OpusHead", 1, channels, PRE_SKIP, 48_000, 0, 0)
        tags = b"OpusTags" + len(VENDOR).to_bytes(4, "little") + VENDOR + bytes(4)
        self._put(head, 0)
        headers = self._page(FIRST)
        self._put(tags, 0)
        return headers + self._page(MIDDLE)

    def add(self, packet: bytes, granule: int) -> bytes:
        """Take a packet that ends after so many samples; return a page where one became full."""
        full = len(self._lacing) + len(packet) // 255 + 1 > MAX_SEGMENTS
        page = self._page(MIDDLE) if full else b""
        self._put(packet, granule)
        return page

    def flush(self, *, last: bool = False) -> bytes:
        """Return the page with what has been taken, if anything; `last` says so in the file."""
        return self._page(LAST if last else MIDDLE) if self._packets else b""

    def _put(self, packet: bytes, granule: int) -> None:
        self._lacing += b"\xff" * (len(packet) // 255) + bytes([len(packet) % 255])
        self._packets.append(packet)
        self._granule = granule

    def _page(self, kind: int) -> bytes:
        header = HEADER.pack(
            *(b"OggS", 0, kind, self._granule, self._serial, self._number, 0, len(self._lacing))
        )
        page = bytearray(b"".join((header, self._lacing, *self._packets)))
        page[CHECKSUM_AT : CHECKSUM_AT + 4] = checksum(bytes(page)).to_bytes(4, "little")
        self._number += 1
        self._lacing.clear()
        self._packets.clear()
        return bytes(page)
