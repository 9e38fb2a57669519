"""Lay out a ballot, and choose how many copies share a page. Measures are in millimetres."""

from typing import NamedTuple

from office.text.official.document import Ballots, Printout
from office.text.official.pdf.body import GAP, PRINTOUT, body, tick_box
from office.text.official.pdf.line_breaks import Frame, Typesetter
from office.text.official.pdf.strips import (
    WIDTH,
    Face,
    Strip,
    add_gap,
    beside,
    keep_together,
    paginate,
)

PAGE_WIDTH = 210.0
PAGE_HEIGHT = 297.0
MARGIN = 10.0
SHORT_QUESTION = 150  # characters up to which two ballots stand side by side
LONG_QUESTION = 300  # characters from which the question is set smaller
CHOICE_BOX = 7.0
SMALL = Face(9)


class BallotLayout(NamedTuple):
    """One ballot. It has several `pages` only if it has the whole sheet to itself."""

    columns: int
    rows: int
    left: float  # from the ballot's own edge
    pages: list[list[tuple[float, Strip]]]


def lay_out_ballot(typesetter: Typesetter, printout: Printout, ballots: Ballots) -> BallotLayout:
    """Return the first layout that fits: four ballots to a page, two, or one."""
    grids = [(1, 2), (1, 1)]
    if not ballots.sections and len(ballots.question) <= SHORT_QUESTION:
        grids.insert(0, (2, 2))
    for columns, rows in grids:
        width = min(WIDTH, PAGE_WIDTH / columns - 2 * MARGIN)
        pages = paginate(
            _strips(typesetter, printout, ballots, width), PAGE_HEIGHT / rows - 2 * MARGIN
        )
        if len(pages) == 1:
            break
    return BallotLayout(columns, rows, (PAGE_WIDTH / columns - width) / 2, pages)


def _strips(
    typesetter: Typesetter, printout: Printout, ballots: Ballots, width: float
) -> list[Strip]:
    flush_left = Frame(0, width, "left")
    strips: list[Strip] = []
    for text, face in (
        (printout.council.upper(), Face(10, bold=True)),
        (printout.reference, SMALL),
        (printout.kind, Face(15, bold=True)),
        (ballots.question, Face(12 if len(ballots.question) < LONG_QUESTION else 10, bold=True)),
    ):
        strips += add_gap(typesetter.lines(text, face, Frame(0, width)), GAP)
    for choice in ballots.choices:
        label = typesetter.lines(choice, Face(15, bold=True), Frame(19, width - 19, "left"))
        strips += add_gap([beside([tick_box(8, CHOICE_BOX)], add_gap(label, 0.5))], 5)
    for section in ballots.sections:
        if section.title:
            title = typesetter.lines(section.title, Face(12, bold=True), flush_left)
            strips += keep_together(add_gap(title, GAP))
        strips += body(typesetter, [section.table], PRINTOUT)
    gap = 3 * GAP if ballots.choices else GAP
    strips += keep_together(add_gap(typesetter.lines(ballots.hint, SMALL, flush_left), gap))
    # Every ballot bears the mark, since the foot of the page is cut off from some of them.
    stamp_left = width - typesetter.width(ballots.stamp, SMALL) - 1
    mark = typesetter.lines(printout.mark, Face(9, bold=True), Frame(0, stamp_left - 2, "left"))
    stamp = typesetter.lines(ballots.stamp, SMALL, Frame(stamp_left, width - stamp_left))
    return strips + add_gap([beside(mark, stamp)], gap)
