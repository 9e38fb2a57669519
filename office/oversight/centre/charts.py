"""Lays out the chart of cases received and done each month, and sums it up in words.

The command centre's page, its large screen and the periodic report all draw this chart.
"""

from collections.abc import Iterator, Sequence
from itertools import count, takewhile
from typing import NamedTuple

from hub.catalogue import text
from office.kit.formats import format_number
from office.oversight.centre.rules import Month

WIDTH, HEIGHT = 530, 300
LEFT, RIGHT, TOP, BOTTOM = 56, 420, 14, 250
LABEL_HEIGHT = 22
GRID_LINES = 3  # above the zero


class Point(NamedTuple):
    x: int
    y: int
    month: Month


class Line(NamedTuple):
    points: list[Point]
    last: int  # its figure in the last month
    label_y: int


class Trend(NamedTuple):
    months: Sequence[Month]
    grid: dict[int, int]  # from a number of cases to its height
    lines: dict[str, Line]  # "received" and "done"

    def summary(self, language: str) -> str:
        """Return the sums in words, and for how many months the open work has grown or shrunk."""
        received = format_number(language, sum(month.received for month in self.months))
        done = format_number(language, sum(month.done for month in self.months))
        directions = [_direction(month) for month in reversed(self.months)]
        run = len(list(takewhile(directions[0].__eq__, directions)))
        last = f"{self.months[-1].month}/{self.months[-1].year}"
        when = text(
            language, "centre.trend_run" if run > 1 else "centre.trend_last", count=run, month=last
        )
        sums = text(language, "centre.trend_sums", received=received, done=done)
        return f"{sums} {text(language, f'centre.trend_{directions[0]}', when=when)}"


def lay_out_trend(months: Sequence[Month]) -> Trend | None:
    """Place the months on an axis that begins at zero. Return None if there are none."""
    if not months:
        return None
    step = _grid_step(max(max(month.received, month.done) for month in months))

    def height(cases: int) -> int:
        return round(BOTTOM - (BOTTOM - TOP) * cases / (step * GRID_LINES))

    gap = (RIGHT - LEFT) / max(1, len(months) - 1)
    xs = [round(RIGHT - gap * back) for back in reversed(range(len(months)))]
    lines = {}
    for name in ("received", "done"):
        points = [
            Point(x, height(getattr(month, name)), month)
            for x, month in zip(xs, months, strict=True)
        ]
        lines[name] = Line(points, getattr(months[-1], name), points[-1].y)
    upper, lower = sorted(lines, key=lambda name: lines[name].label_y)
    below = max(lines[lower].label_y, lines[upper].label_y + LABEL_HEIGHT)
    lines[lower] = lines[lower]._replace(label_y=below)
    return Trend(months, {step * n: height(step * n) for n in range(GRID_LINES + 1)}, lines)


def _grid_step(highest: int) -> int:
    """Return the smallest round distance between grid lines with which `highest` fits."""
    steps: Iterator[int] = (digit * 10**power for power in count() for digit in (1, 2, 3, 5))
    return next(step for step in steps if step * GRID_LINES >= highest)


def _direction(month: Month) -> str:
    """Return "better" if more was done than received, "worse" if less, or else "level"."""
    if month.done == month.received:
        return "level"
    return "better" if month.done > month.received else "worse"
