"""SRTP and SRTCP (RFC 3711), through pylibsrtp's private binding to avoid copies."""

from typing import Any

from pylibsrtp import Error
from pylibsrtp._binding import ffi, lib

BUFFER = 2048

# One thread forwards everything, so all packets are encrypted and decrypted in one buffer.
_buffer = ffi.new("char[]", BUFFER)
_length = ffi.new("int *")
OUT: memoryview = memoryview(ffi.buffer(_buffer)).cast("B")
LENGTH: Any = _length
MAX_PLAIN_BYTES = BUFFER - 160  # leaves room for the SRTP trailer


class SrtpSession:
    """The inbound and outbound SRTP contexts of one connection."""

    def __init__(self, inbound: Any, outbound: Any) -> None:
        self._inbound, self._outbound = inbound, outbound
        self.handle: Any = ffi.gc(
            outbound._srtp[0], lambda _: outbound
        )  # a handle keeps its context alive

    def unprotect(self, data: bytes) -> bytes | None:
        """Decrypt a packet. Return None for a forged, damaged or replayed one."""
        if len(data) > MAX_PLAIN_BYTES:
            return None
        OUT[: len(data)] = data
        LENGTH[0] = len(data)
        if lib.srtp_unprotect(self._inbound._srtp[0], _buffer, LENGTH):
            return None
        return bytes(OUT[: LENGTH[0]])

    def unprotect_rtcp(self, data: bytes) -> bytes | None:
        try:
            plain: bytes = self._inbound.unprotect_rtcp(data)
        except Error, ValueError:
            return None
        return plain

    def protect_rtcp(self, data: bytes) -> bytes:
        protected: bytes = self._outbound.protect_rtcp(data)
        return protected


def protect(handle: Any, length: int) -> int:
    """Encrypt the packet of this length in OUT. Return its new length, or 0 on failure."""
    LENGTH[0] = length
    if lib.srtp_protect(handle, _buffer, LENGTH):
        return 0
    protected: int = LENGTH[0]
    return protected
