"""How fast the hall must be: judged by `make soak`, never by what gates a change."""

import math
from typing import NamedTuple

PATIENCE = 60.0  # seconds for what must come at all: nobody waits so long when all is well
PATIENCE_MS = PATIENCE * 1000


class Pace(NamedTuple):
    """What the fixture `pace` gives: its test runs at any pace, and once more in `make soak`."""

    judged: bool

    def bar(self, most: float) -> float:
        """Return the bar for a figure that a busy machine raises: none unless it is judged."""
        return most if self.judged else math.inf

    def within(self, seconds: float) -> float:
        """Return how long to wait for what is promised within these seconds."""
        return seconds if self.judged else seconds + PATIENCE
