"""The bench of a hybrid sitting asks what the pages ask, and blames whoever is at their limit."""

import pytest

from bench.hybrid_crowd import PLACES
from bench.machine import ROOT
from bench.media_sitting import BARS, BITS, limit

pytestmark = pytest.mark.slow


def test_it_sends_and_receives_as_much_as_the_pages() -> None:
    files = (*ROOT.glob("delegate_ui/src/*.ts"), *ROOT.glob("hub/client/media/*.ts"))
    pages = "".join(file.read_text(encoding="utf-8") for file in files)
    asked = [", ".join(f"{name}: {count}" for name, count in PLACES.items())]
    asked += [f"maxBitrate: {bits:_}" for bits in BITS.values()]
    assert [one for one in asked if one not in pages] == []


@pytest.mark.parametrize(
    ("hub", "media", "load", "named"),
    [
        (0.1, 0.7, 0.95, "the load generator"),
        (0.1, 0.85, 0.7, "by the media process"),
        (0.6, 0.3, 0.2, "by the hub"),
        (0.1, 0.3, 0.3, "sitting_lost, while neither"),
    ],
)
def test_the_limit_is_named(hub: float, media: float, load: float, named: str) -> None:
    step = {**BARS, "cores": {"hub": hub, "media": media, "load": load}}
    assert limit(step) == "not reached"
    assert named in limit(step | {"sitting_lost": 0.01})


def test_a_step_that_was_not_measured_to_its_end_has_failed() -> None:
    step = {"failed": "TimeoutError()", "cores": {"hub": 0.1, "media": 0.1, "load": 0.1}}
    assert limit(step).startswith("TimeoutError")
