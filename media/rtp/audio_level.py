"""Audio levels from the RTP header extension, trusted only among open microphones."""

from collections.abc import Mapping

from media.rtp.packet import SILENT

STALE = 0.5  # seconds without a packet: nobody speaks
FALL = 8  # decibels a packet by which a peak fades, so that a pause between words is none


class AudioLevel:
    """The smoothed level of one voice in -dBov; 127 is silence."""

    def __init__(self) -> None:
        self._value = SILENT
        self._at = float("-inf")

    def update(self, level: int, now: float) -> None:
        """Apply one packet's level: a rise counts at once, a fall slowly."""
        self._value = min(level, self.at(now) + FALL, SILENT)
        self._at = now

    def at(self, now: float) -> int:
        """Return the level just now."""
        return self._value if now - self._at < STALE else SILENT


def loudest(levels: Mapping[str, int], threshold: int = 60) -> str | None:
    """Return who is the loudest of those who can be heard at all."""
    heard = {who: level for who, level in levels.items() if level <= threshold}
    return min(heard, key=lambda who: (heard[who], who)) if heard else None
