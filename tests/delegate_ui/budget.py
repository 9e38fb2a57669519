"""What the tablet's bars and controls may take of its screen."""

from tests.support.budgets import Budget

BARS = ".top, .af-edge, .edge:not(.af-edge *)"
ON_TABLET = Budget(BARS, most_bars=0.2, most_controls=22)
# On a phone the bottom bar's sentence stands above its keys.
ON_PHONE = Budget(BARS, most_bars=0.25, most_controls=14)
