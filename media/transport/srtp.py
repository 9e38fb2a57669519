"""SRTP and SRTCP (RFC 3711), through pylibsrtp's private binding to avoid copies."""

from __future__ import annotations

from typing import Any

from pylibsrtp import Error
from pylibsrtp._binding import ffi, lib  # type: ignore[import-not-found]

BUFFER = 2048

# One thread forwards everything, so one buffer is enough: packets are sealed and opened in place.
_buffer = ffi.new("char[]", BUFFER)
_length = ffi.new("int *")
OUT: memoryview = memoryview(ffi.buffer(_buffer)).cast("B")
LENGTH: Any = _length
LONGEST_OPEN = BUFFER - 160  # what a seal may add


class Seals:
    """The keys of one connection, and what they open and close."""

    def __init__(self, received: Any, sent: Any) -> None:
        self._received, self._sent = received, sent
        self.handle: Any = ffi.gc(sent._srtp[0], lambda _: sent)  # whoever seals keeps the keys

    def open(self, data: bytes) -> bytes | None:
        """Return the packet that was sealed; nothing for a forged, damaged or repeated one."""
        if len(data) > LONGEST_OPEN:
            return None
        OUT[: len(data)] = data
        LENGTH[0] = len(data)
        if lib.srtp_unprotect(self._received._srtp[0], _buffer, LENGTH):
            return None
        return bytes(OUT[: LENGTH[0]])

    def open_feedback(self, data: bytes) -> bytes | None:
        try:
            opened: bytes = self._received.unprotect_rtcp(data)
        except (Error, ValueError):
            return None
        return opened

    def close_feedback(self, data: bytes) -> bytes:
        closed: bytes = self._sent.protect_rtcp(data)
        return closed


def close(handle: Any, length: int) -> int:
    """Seal the packet of this length in OUT; return how long it is now, or 0."""
    LENGTH[0] = length
    if lib.srtp_protect(handle, _buffer, LENGTH):
        return 0
    sealed: int = LENGTH[0]
    return sealed
