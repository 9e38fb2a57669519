"""Moves publishers' RTCP sender reports onto the local clock, for lip sync."""

from typing import NamedTuple

from media.rtp.wraparound import TIMESTAMP_SPAN

SECOND = 1 << 32  # NTP counts in parts of a second of this size
EPOCH = 2_208_988_800  # seconds from 1900, where NTP begins, to 1970
NTP = 1 << 64
DRIFT = SECOND // 1000  # how far the offset may grow with each report


def ntp(seconds: float) -> int:
    """Return a time of day as NTP writes it."""
    whole = int(seconds)
    return ((whole + EPOCH) * SECOND + int((seconds - whole) * SECOND)) % NTP


class SenderClock:
    """The offset of a publisher's NTP clock from ours, shared by its audio and video.

    A report can be late but never early, so the smallest offset is the best. It may grow slowly, as
    clocks drift.
    """

    def __init__(self) -> None:
        self._offset: int | None = None

    def to_local(self, remote: int, arrived: int) -> int:
        """Convert the publisher's NTP time to ours. Its report came at `arrived`."""
        offset = (arrived - remote + NTP // 2) % NTP - NTP // 2
        if self._offset is None or offset < self._offset:
            self._offset = offset
        else:
            self._offset += min(offset - self._offset, DRIFT)
        return (remote + self._offset) % NTP


class SenderReport(NamedTuple):
    """An NTP time on our clock, and the track's RTP timestamp at that time."""

    ntp: int
    timestamp: int

    def shifted(self, offset: int) -> SenderReport:
        """Return the report for a stream whose times are moved by `offset`."""
        return SenderReport(self.ntp, (self.timestamp + offset) % TIMESTAMP_SPAN)
