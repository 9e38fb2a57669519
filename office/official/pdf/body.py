"""Paragraphs, tables and pictures as strips."""

from __future__ import annotations

from itertools import accumulate, zip_longest
from typing import TYPE_CHECKING

from office.official.document import Paragraph, Style, Table
from office.official.looks import Placed, cells_of, runs_of, shown
from office.official.pdf.setting import Frame
from office.official.pdf.strips import HEIGHT, POINT, WIDTH, Box, Face, Strip, beside, kept
from office.official.pictures import fitted
from office.official.wording import is_figure, shares

if TYPE_CHECKING:
    from collections.abc import Iterable

    from office.official.document import Block, Picture
    from office.official.pdf.setting import Setter

GAP = 6 * POINT
PADDING = 1.2
WHOLE_ROW = 12  # lines; a longer row may go on overleaf
_TEXT = Frame(align="justify", indent=10)
_FACES = {Style.BODY: Face(14), Style.BASIS: Face(14, italic=True)}


def body(setter: Setter, blocks: Iterable[Block]) -> list[Strip]:
    strips: list[Strip] = []
    for block in map(shown, blocks):
        if isinstance(block, Paragraph):
            own = _paragraph(setter, block)
        else:
            own = _table(setter, block) if isinstance(block, Table) else [_picture(block)]
        for first in own[:1]:
            first.gap = GAP
        strips += own
    return strips


def _paragraph(setter: Setter, paragraph: Paragraph) -> list[Strip]:
    face = _FACES.get(paragraph.style, Face(14, bold=True))
    frame = Frame() if paragraph.style is Style.CENTRED else _TEXT
    lines = setter.lines(runs_of(paragraph), face, frame)
    return kept(lines) if face.bold else lines


def _picture(picture: Picture) -> Strip:
    width, height = fitted(picture.png, min(picture.width or WIDTH, WIDTH))
    return Strip(height, picture=(picture, Box((WIDTH - width) / 2, 0, width, height)))


def _table(setter: Setter, table: Table) -> list[Strip]:
    edges = [0, *accumulate(share * WIDTH for share in shares(table))]
    size = 12 if len(edges) <= 8 else 10
    cells = cells_of(table)
    heads = _row(setter, cells.pop(0), edges, Face(size, bold=True)) if table.heads else []
    rows = [strip for row in cells for strip in _row(setter, row, edges, Face(size))]
    if sum(strip.height for strip in heads) < HEIGHT / 5:
        for strip in rows:
            strip.heads = heads
    return [*kept(heads), *rows]


def _row(setter: Setter, cells: list[Placed], edges: list[float], face: Face) -> list[Strip]:
    columns = []
    sides = [(edges[one.column], edges[one.column + one.width]) for one in cells]
    for cell, (left, right) in zip(cells, sides, strict=True):
        frame = Frame(left + PADDING, right - left - 2 * PADDING)
        frame = frame if face.bold or is_figure(cell.text) else frame._replace(align="left")
        columns.append(setter.lines(cell.runs, face, frame))
    strips = [beside(*([one] for one in line if one)) for line in zip_longest(*columns)]
    strips[0] = beside([Strip(PADDING / 2), strips[0]])
    strips[-1].height += PADDING / 2
    strips = [beside(strips)] if len(strips) <= WHOLE_ROW else strips
    for strip in strips:
        strip.rules += [Box(edge, 0, 0, strip.height) for edge in (0, *(one[1] for one in sides))]
    for cell, (left, right) in zip(cells, sides, strict=True):
        strips[0].rules += [Box(left, 0, right - left, 0)] * bool(cell.height)
        strips[-1].rules += [Box(left, strips[-1].height, right - left, 0)] * (not cell.open_below)
    return strips
