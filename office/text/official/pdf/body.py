"""Lays out a paper's blocks, which are paragraphs, tables and pictures, for the PDF."""

from collections.abc import Iterable
from itertools import accumulate, zip_longest
from typing import NamedTuple

from office.text.official.addressees import SALUTATION, addressees_in, list_lines
from office.text.official.document import EMPTY, TICKED, Block, Paragraph, Picture, Style, Table
from office.text.official.inline_styles import PlacedCell, cells_of, display_block, runs_of
from office.text.official.pdf.line_breaks import Frame, Typesetter
from office.text.official.pdf.strips import (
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
from office.text.official.picture_size import fit_size
from office.text.official.texts import is_figure, shares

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


def body(typesetter: Typesetter, blocks: Iterable[Block], layout: Layout = STANDARD) -> list[Strip]:
    strips: list[Strip] = []
    gap = GAP
    for block in map(display_block, blocks):
        if isinstance(block, Paragraph):
            strips += add_gap(_paragraph(typesetter, block, layout), gap)
        elif isinstance(block, Table):
            strips += add_gap(_table(typesetter, block, layout), GAP)
        else:
            strips += add_gap([_picture(block)], GAP)
        gap = layout.gap if isinstance(block, Paragraph) else GAP
    return strips


def tick_box(left: float, side: float, *, ticked: bool = False) -> Strip:
    """Return a strip with a square box, which has a cross if it is ticked."""
    rules = [Box(left, y, side, 0) for y in (0, side)]
    rules += [Box(x, 0, 0, side) for x in (left, left + side)]
    if ticked:
        inset = side / 6
        span = side - 2 * inset
        rules.append(Box(left + inset, inset, span, span))
        rules.append(Box(left + inset, side - inset, span, -span))
    return Strip(side, rules=rules)


def _paragraph(typesetter: Typesetter, paragraph: Paragraph, layout: Layout) -> list[Strip]:
    """Lay out a paragraph in its style. A bold one stays on a page with what follows."""
    if names := addressees_in(paragraph):
        return _salutation(typesetter, paragraph.text, names, Face(layout.text_size))
    bold = paragraph.style not in (Style.BODY, Style.BASIS)
    face = Face(layout.text_size, bold, italic=paragraph.style is Style.BASIS)
    frame = Frame() if paragraph.style is Style.CENTRED else layout.frame
    lines = typesetter.lines(runs_of(paragraph), face, frame)
    return keep_together(lines) if bold else lines


def _salutation(typesetter: Typesetter, words: str, names: list[str], face: Face) -> list[Strip]:
    """Set one addressee in the middle of a line, and several as a list below the colon."""
    if len(names) == 1:
        lines = typesetter.lines(words, face, Frame())
    else:
        colon = SALUTATION_INDENT + typesetter.width(SALUTATION, face)
        lines = typesetter.lines(SALUTATION, face, Frame(SALUTATION_INDENT, align="left"))
        lines += typesetter.lines(
            "\n".join(list_lines(names)), face, Frame(colon, WIDTH - colon, "left")
        )
    return keep_together([Strip(GAP), *lines, Strip(GAP)])


def _picture(picture: Picture) -> Strip:
    width, height = fit_size(picture.png, min(picture.width or WIDTH, WIDTH))
    return Strip(height, picture=(picture, Box((WIDTH - width) / 2, 0, width, height)))


def _table(typesetter: Typesetter, table: Table, layout: Layout) -> list[Strip]:
    """Lay out a table. Its heads repeat on each page unless they are very tall."""
    edges = [0, *accumulate(share * WIDTH for share in shares(table))]
    size = layout.table_size if len(edges) <= 8 else 10
    cells = cells_of(table)
    heads = (
        _row(typesetter, cells.pop(0), edges, Face(size, bold=True), layout) if table.heads else []
    )
    rows = [strip for row in cells for strip in _row(typesetter, row, edges, Face(size), layout)]
    if sum(strip.height for strip in heads) < HEIGHT / 5:
        for strip in rows:
            strip.heads = heads
    return [*keep_together(heads), *rows]


def _row(
    typesetter: Typesetter, cells: list[PlacedCell], edges: list[float], face: Face, layout: Layout
) -> list[Strip]:
    """Lay out a table's row with its rules: one strip, or one for each line if it is long."""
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
        columns.append(typesetter.lines(cell.runs, face, frame))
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
