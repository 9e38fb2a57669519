"""Paragraphs, tables and pictures as strips."""

from __future__ import annotations

from itertools import accumulate, pairwise, zip_longest
from typing import TYPE_CHECKING

from office.official.document import Paragraph, Style, Table
from office.official.pdf.setting import Frame
from office.official.pdf.strips import HEIGHT, POINT, WIDTH, Box, Face, Strip, beside, kept
from office.official.pictures import fitted
from office.official.wording import filled, is_figure, shares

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
    for block in blocks:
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
    lines = setter.lines(paragraph.text, face, frame, paragraph.bold)
    return kept(lines) if face.bold else lines


def _picture(picture: Picture) -> Strip:
    width, height = fitted(picture.png, WIDTH)
    return Strip(height, picture=(picture, Box((WIDTH - width) / 2, 0, width, height)))


def _table(setter: Setter, table: Table) -> list[Strip]:
    edges = [0, *accumulate(share * WIDTH for share in shares(table))]
    size = 12 if len(edges) <= 8 else 10
    heads = _row(setter, table.heads, edges, Face(size, bold=True)) if table.heads else []
    rows = [strip for row in table.rows if row for strip in _row(setter, row, edges, Face(size))]
    if sum(strip.height for strip in heads) < HEIGHT / 5:
        for strip in rows:
            strip.heads = heads
    return [*kept(heads), *rows]


def _row(setter: Setter, cells: tuple[str, ...], edges: list[float], face: Face) -> list[Strip]:
    columns = []
    for cell, (left, right) in zip(filled(cells, len(edges) - 1), pairwise(edges), strict=True):
        frame = Frame(left + PADDING, right - left - 2 * PADDING)
        frame = frame if face.bold or is_figure(cell) else frame._replace(align="left")
        columns.append(setter.lines(cell, face, frame))
    strips = [beside(*([one] for one in line if one)) for line in zip_longest(*columns)]
    strips[0] = beside([Strip(PADDING / 2), strips[0]])
    strips[-1].height += PADDING / 2
    strips = [beside(strips)] if len(strips) <= WHOLE_ROW else strips
    for strip in strips:
        strip.rules += [Box(edge, 0, 0, strip.height) for edge in edges]
    strips[0].rules.append(Box(0, 0, WIDTH, 0))
    strips[-1].rules.append(Box(0, strips[-1].height, WIDTH, 0))
    return strips
