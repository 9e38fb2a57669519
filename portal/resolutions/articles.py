"""Cuts a resolution's text where the office does, so that each article gets its own tasks."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING, NamedTuple

from office.official.document import Paragraph, Style
from office.official.looks import shown
from office.record.resolutions.text.pieces import Piece, mark_in, units_of

if TYPE_CHECKING:
    from office.official.document import Block, Official


class Part(NamedTuple):
    """`number` is empty for what stands before, between and after the articles."""

    number: str
    heading: str
    blocks: list[Block]


def parts_of(official: Official | None) -> list[Part]:
    if official is None:
        return []
    pieces = [Piece(f"p{at}", block) for at, block in enumerate(official.blocks)]
    units, found, seen = units_of(pieces), [], {""}
    for number, own in groupby(pieces, lambda it: units[it.key].place.article):
        blocks = [shown(it.block) for it in own]
        found.append(Part("", "", blocks) if number in seen else _article(number, blocks))
        seen.add(number)
    return found + [Part("", it.title, list(map(shown, it.blocks))) for it in official.annexes]


def whole_text(official: Official | None) -> str:
    return " ".join(
        line
        for part in parts_of(official)
        for line in (part.heading, *(Piece("", it).text for it in part.blocks))
    )


def _article(number: str, blocks: list[Block]) -> Part:
    """An article without a title is headed by its number alone."""
    first, *others = blocks
    line = Piece("", first).text
    mark = mark_in(line)[1]
    if not mark or (isinstance(first, Paragraph) and first.style is Style.HEADING):
        return Part(number, line, others)
    return Part(number, mark[0].strip(), [Paragraph(line[mark.end() :]), *others])
