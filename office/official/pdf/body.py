"""Paragraphs, tables and pictures as strips."""

from __future__ import annotations

from itertools import accumulate, zip_longest
from typing import TYPE_CHECKING, NamedTuple

from office.official.addressees import SALUTATION, addressees_in, list_lines
from office.official.document import EMPTY, TICKED, Paragraph, Style, Table
from office.official.inline_styles import PlacedCell, cells_of, display_block, runs_of
from office.official.pdf.line_breaks import Frame
from office.official.pdf.strips import (
    HEIGHT,
    POINT,
    WIDTH,
    Box,
    Face,
    Strip,
    add_gap,
    beside,
    keep_together,
)
from office.official.picture_size import fit_size
from office.official.texts import is_figure, shares

if TYPE_CHECKING:
    from collections.abc import Iterable

    from office.official.document import Block, Picture
    from office.official.pdf.line_breaks import Setter

GAP = 6 * POINT
PADDING = 1.2
WHOLE_ROW = 12  # lines; a longer row may go on overleaf
TICK_BOX = 4.0
SALUTATION_INDENT = 25.0


class Layout(NamedTuple):
    """How a body is set. Font sizes are in points, distances in millimetres."""

    text_size: float = 14
    table_size: float = 12
    frame: Frame = Frame(align="justify", indent=10)
    gap: float = GAP
    row_padding: float = PADDING / 2
    tick_boxes: bool = False


STANDARD = Layout()
# Keeps a counting record on one page, and leaves room for a pen in each row of a table.
PRINTOUT = Layout(13, 10, Frame(align="left"), gap=1, row_padding=1.4, tick_boxes=True)


def body(setter: Setter, blocks: Iterable[Block], layout: Layout = STANDARD) -> list[Strip]:
    strips: list[Strip] = []
    gap = GAP
    for block in map(display_block, blocks):
        if isinstance(block, Paragraph):
            strips += add_gap(_paragraph(setter, block, layout), gap)
        elif isinstance(block, Table):
            strips += add_gap(_table(setter, block, layout), GAP)
        else:
            strips += add_gap([_picture(block)], GAP)
        gap = layout.gap if isinstance(block, Paragraph) else GAP
    return strips


def tick_box(left: float, side: float, *, ticked: bool = False) -> Strip:
    rules = [Box(left, y, side, 0) for y in (0, side)]
    rules += [Box(x, 0, 0, side) for x in (left, left + side)]
    if ticked:
        inset = side / 6
        span = side - 2 * inset
        rules.append(Box(left + inset, inset, span, span))
        rules.append(Box(left + inset, side - inset, span, -span))
    return Strip(side, rules=rules)


def _paragraph(setter: Setter, paragraph: Paragraph, layout: Layout) -> list[Strip]:
    if names := addressees_in(paragraph):
        return _salutation(setter, paragraph.text, names, Face(layout.text_size))
    bold = paragraph.style not in (Style.BODY, Style.BASIS)
    face = Face(layout.text_size, bold, italic=paragraph.style is Style.BASIS)
    frame = Frame() if paragraph.style is Style.CENTRED else layout.frame
    lines = setter.lines(runs_of(paragraph), face, frame)
    return keep_together(lines) if bold else lines


def _salutation(setter: Setter, words: str, names: list[str], face: Face) -> list[Strip]:
    """Set one addressee in the middle of a line, and several as a list below the colon."""
    if len(names) == 1:
        lines = setter.lines(words, face, Frame())
    else:
        colon = SALUTATION_INDENT + setter.width(SALUTATION, face)
        lines = setter.lines(SALUTATION, face, Frame(SALUTATION_INDENT, align="left"))
        lines += setter.lines(
            "\n".join(list_lines(names)), face, Frame(colon, WIDTH - colon, "left")
        )
    return keep_together([Strip(GAP), *lines, Strip(GAP)])


def _picture(picture: Picture) -> Strip:
    width, height = fit_size(picture.png, min(picture.width or WIDTH, WIDTH))
    return Strip(height, picture=(picture, Box((WIDTH - width) / 2, 0, width, height)))


def _table(setter: Setter, table: Table, layout: Layout) -> list[Strip]:
    edges = [0, *accumulate(share * WIDTH for share in shares(table))]
    size = layout.table_size if len(edges) <= 8 else 10
    cells = cells_of(table)
    heads = _row(setter, cells.pop(0), edges, Face(size, bold=True), layout) if table.heads else []
    rows = [strip for row in cells for strip in _row(setter, row, edges, Face(size), layout)]
    if sum(strip.height for strip in heads) < HEIGHT / 5:
        for strip in rows:
            strip.heads = heads
    return [*keep_together(heads), *rows]


def _row(
    setter: Setter, cells: list[PlacedCell], edges: list[float], face: Face, layout: Layout
) -> list[Strip]:
    columns = []
    sides = [
        (edges[placed_cell.column], edges[placed_cell.column + placed_cell.width])
        for placed_cell in cells
    ]
    for cell, (left, right) in zip(cells, sides, strict=True):
        if layout.tick_boxes and cell.text in (EMPTY, TICKED):
            box = tick_box((left + right - TICK_BOX) / 2, TICK_BOX, ticked=cell.text == TICKED)
            columns.append([box])
            continue
        frame = Frame(left + PADDING, right - left - 2 * PADDING)
        frame = frame if face.bold or is_figure(cell.text) else frame._replace(align="left")
        columns.append(setter.lines(cell.runs, face, frame))
    strips = [beside(*([entry] for entry in line if entry)) for line in zip_longest(*columns)]
    strips[0] = beside([Strip(layout.row_padding), strips[0]])
    strips[-1].height += layout.row_padding
    strips = [beside(strips)] if len(strips) <= WHOLE_ROW else strips
    for strip in strips:
        strip.rules += [Box(edge, 0, 0, strip.height) for edge in (0, *(side[1] for side in sides))]
    for cell, (left, right) in zip(cells, sides, strict=True):
        strips[0].rules += [Box(left, 0, right - left, 0)] * bool(cell.height)
        strips[-1].rules += [Box(left, strips[-1].height, right - left, 0)] * (not cell.open_below)
    return strips
