"""A loss-based estimate of the bitrate that a publisher may send."""

HIGH_LOSS, LOW_LOSS = 26, 5  # of 256: a tenth and a fiftieth
RISE = 1.08
MIN_BITRATE = 60_000


class BitrateEstimator:
    """The bitrate to send in REMB, between MIN_BITRATE and what the tracks need."""

    def __init__(self, maximum: int) -> None:
        self.maximum = maximum
        self.rate = maximum

    def update(self, fraction_lost: int) -> int:
        """Return the rate after a report of this fraction lost, of 256."""
        if fraction_lost > HIGH_LOSS:
            self.rate = int(self.rate * (1 - fraction_lost / 512))
        elif fraction_lost <= LOW_LOSS:
            self.rate = int(self.rate * RISE)
        self.rate = max(min(self.rate, self.maximum), MIN_BITRATE)
        return self.rate

    def set_maximum(self, maximum: int) -> None:
        """Set the upper limit. The first call also starts the rate there."""
        first = self.maximum == 0
        self.maximum = max(maximum, MIN_BITRATE)
        self.rate = self.maximum if first else min(self.rate, self.maximum)
