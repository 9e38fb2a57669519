"""Whether what a sitting takes grows by more than its journal explains."""

from statistics import median
from typing import NamedTuple

LEAST_SAMPLES = 12


class Allowance(NamedTuple):
    """By how much a figure may grow: once, for allocators and compilers, and with each event."""

    spare: float
    each_event: float = 0


ALLOWED = {
    "hub KB": Allowance(2048, 1),
    "media KB": Allowance(2048),
    "heap KB": Allowance(512, 0.1),
    "descriptors": Allowance(3),
    "nodes": Allowance(40),
    "listeners": Allowance(10),
}


def unexplained(samples: list[dict[str, float]]) -> dict[str, float]:
    """Return the figures that have grown too much, from the fourth sixth of the time to the last.

    Each sample has the journal's number as `events`; the other names end with one of ALLOWED.
    """
    assert len(samples) >= LEAST_SAMPLES
    sixth = len(samples) // 6
    early, late = samples[-3 * sixth : -2 * sixth], samples[-sixth:]
    grown = {
        name: median(one[name] for one in late) - median(one[name] for one in early)
        for name in samples[0]
    }
    print(f"grown: {grown}")
    events = grown.pop("events")
    return {name: by for name, by in grown.items() if by > _most(name, events)}


def _most(name: str, events: float) -> float:
    [allowed] = (one for kind, one in ALLOWED.items() if name.endswith(kind))
    return allowed.spare + allowed.each_event * events
