"""Registers what takes resolutions, promises and petitions off the portal."""

from office.kit.slice import Slice
from office.publishing.outcomes import demo
from office.publishing.outcomes.erasing import FORGET, SWEEP, erase_lost, made_secret

SLICE = Slice(
    jobs=[FORGET, SWEEP, demo.MAKE],
    demo=demo.add_demo_outcomes,
    annulled=erase_lost,
    erased=erase_lost,
    made_secret=made_secret,
)
