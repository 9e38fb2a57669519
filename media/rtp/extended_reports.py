"""RTCP extended reports (RFC 3611), from which a receive-only peer learns its round-trip time.

Browsers ask anew for a lost packet as soon as an answer could be there, and hold pictures back for
as long as one may take. Where they do not know how long that is, they take it for 100 ms.
"""

from struct import Struct as Layout

XR, RRTR, DLRR = 207, 4, 5
READ_HEADER = Layout("!BBHL").unpack_from
READ_BLOCK = Layout("!BBH").unpack_from
READ_NTP = Layout("!LL").unpack_from
PACK_DLRR = Layout("!BBHLBBHLLL").pack


def find_rrtr(compound: bytes) -> tuple[int, int] | None:
    """Return the SSRC and the middle 32 NTP bits of a receiver reference time report, if any."""
    start = 0
    while start + 8 <= len(compound):
        _, kind, words, sender = READ_HEADER(compound, start)
        end = start + 4 * (words + 1)
        if kind == XR and (timestamp := _rrtr_timestamp(compound[:end], start + 8)) is not None:
            return sender, timestamp
        start = end
    return None


def _rrtr_timestamp(report: bytes, start: int) -> int | None:
    while start + 4 <= len(report):
        kind, _, words = READ_BLOCK(report, start)
        if kind == RRTR and words == 2 and start + 12 <= len(report):
            seconds, fraction = READ_NTP(report, start + 4)
            middle: int = (seconds & 0xFFFF) << 16 | fraction >> 16
            return middle
        start += 4 * (words + 1)
    return None


def dlrr(local_ssrc: int, sender: int, timestamp: int) -> bytes:
    """Build the DLRR block that answers it, with no delay."""
    return PACK_DLRR(0x80, XR, 5, local_ssrc, DLRR, 0, 3, sender, timestamp, 0)
