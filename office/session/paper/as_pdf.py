"""A sheet as a PDF: what the page shows, on A4, with lines to cut along where there are ballots."""

from __future__ import annotations

from functools import singledispatch
from typing import TYPE_CHECKING

from office.kit.pdf import SANS, SERIF, Paper
from office.session.paper.ballot_pdf import cut_apart
from office.session.paper.blocks import CARRIED, Facts, Grid, Sheet, Signatures, Text
from office.session.paper.grid_pdf import draw_grid

if TYPE_CHECKING:
    from office.session.paper.blocks import Block

SIZE, LINE = 12.0, 6.0
SIGN_ROOM, GAP = 28.0, 3.0


def as_pdf(sheet: Sheet) -> bytes:
    """Return the finished file."""
    # Each ballot bears the mark itself: at the foot of the page it would be on some of them twice.
    mark = "" if sheet.ballots else sheet.mark
    paper = Paper(sheet.language, sheet.title, sheet.now, mark)
    if sheet.ballots:
        cut_apart(paper, sheet, sheet.ballots)
        return paper.done()
    paper.add_page()
    _draw_letterhead(paper, sheet)
    for block, keep in zip(sheet.blocks, _kept(paper, sheet), strict=True):
        draw(block, paper, keep)
    paper.ln(4)
    paper.write_in(SANS, 8)
    paper.multi_cell(0, 4, sheet.foot)
    return paper.done()


def _kept(paper: Paper, sheet: Sheet) -> list[float]:
    """Return for each block the room for what stays on one page with its end.

    A page of nothing but signatures could be put under any text.
    """
    paper.write_in(SANS, 8)
    kept = [GAP + 4 + 4 * len(paper.broken(sheet.foot, paper.epw))]
    for block in reversed(sheet.blocks):
        kept.insert(
            0, kept[0] + GAP + _signed_height(block, paper) if isinstance(block, Signatures) else 0
        )
    return kept[1:]


def _signed_height(block: Signatures, paper: Paper) -> float:
    paper.write_in(SERIF, 11, bold=True)
    lines = (len(paper.broken(name, paper.epw / len(block.who))) for name in block.names)
    return SIGN_ROOM + 5 * max(lines, default=1)


def _draw_letterhead(paper: Paper, sheet: Sheet) -> None:
    """Write council and country side by side, as official papers begin."""
    wide = paper.epw / 2
    top = paper.get_y()
    left = ((sheet.council.upper(), True), (sheet.session, False))
    right = ((sheet.state[0], True), (sheet.state[1], True))
    ends = [
        _column(paper, paper.l_margin, top, wide - 3, left),
        _column(paper, paper.l_margin + wide, top, wide, right),
    ]
    paper.set_xy(paper.l_margin + wide, max(ends) + 2)
    paper.write_in(SERIF, 10.5)
    paper.multi_cell(wide, 5, sheet.place, align="C", new_x="LMARGIN", new_y="NEXT")
    paper.ln(5)
    paper.write_in(SERIF, 15, bold=True)
    paper.multi_cell(0, 7, sheet.title, align="C", new_x="LMARGIN", new_y="NEXT")
    if sheet.subtitle:
        paper.write_in(SERIF, SIZE, bold=True)
        paper.multi_cell(0, LINE, sheet.subtitle, align="C", new_x="LMARGIN", new_y="NEXT")
    paper.ln(3)


def _column(
    paper: Paper, x: float, y: float, width: float, lines: tuple[tuple[str, bool], ...]
) -> float:
    paper.set_xy(x, y)
    for said, bold in lines:
        paper.set_x(x)
        paper.write_in(SERIF, 10.5, bold=bold)
        paper.multi_cell(width, 5, said, align="C", new_x="LEFT", new_y="NEXT")
    below = paper.get_y() + 1
    paper.set_line_width(0.3)
    paper.line(x + width * 0.32, below, x + width * 0.68, below)
    return below


@singledispatch
def draw(block: Block, paper: Paper, keep: float) -> None:
    """Draw one block where the pen stands, so that `keep` millimetres are left below its end."""
    raise TypeError(block)


@draw.register
def _draw_text(block: Text, paper: Paper, keep: float) -> None:
    paper.write_in(SERIF, SIZE, bold=block.strong)
    below = 4 * LINE if block.strong else 0  # a heading never ends a page
    _flow(paper, block.said, "C" if block.middle else "L", max(keep, below))
    paper.ln(1)


@draw.register
def _draw_facts(block: Facts, paper: Paper, keep: float) -> None:
    paper.write_in(SERIF, SIZE)
    if block.rows:
        _flow(paper, "\n".join(f"- {label}: {value}" for label, value in block.rows), "L", keep)
    paper.ln(2)


def _flow(paper: Paper, said: str, align: str, keep: float) -> None:
    lines = paper.broken(said, paper.epw)
    for left, line in zip(range(len(lines), 0, -1), lines, strict=True):
        paper.make_room(left * LINE + keep if left <= CARRIED else LINE)
        paper.multi_cell(0, LINE, line, align=align, new_x="LMARGIN", new_y="NEXT")


@draw.register
def _draw_signatures(block: Signatures, paper: Paper, keep: float) -> None:
    high = _signed_height(block, paper)
    paper.make_room(GAP + high)
    paper.ln(GAP)
    wide, top = paper.epw / len(block.who), paper.get_y()
    for place, who in enumerate(block.who):
        paper.set_xy(paper.l_margin + place * wide, top)
        paper.write_in(SERIF, 11, bold=True)
        paper.multi_cell(wide, 5, who, align="C", new_x="LEFT", new_y="NEXT")
        paper.write_in(SERIF, 9)
        paper.cell(wide, 5, block.how, align="C")
    for place, name in enumerate(block.names):
        paper.set_xy(paper.l_margin + place * wide, top + SIGN_ROOM)
        paper.write_in(SERIF, 11, bold=True)
        paper.multi_cell(wide, 5, name, align="C", new_x="LEFT", new_y="NEXT")
    paper.set_xy(paper.l_margin, top + high)


@draw.register
def _draw_grid(block: Grid, paper: Paper, keep: float) -> None:
    draw_grid(block, paper, keep)
