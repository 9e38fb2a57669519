"""Lays two texts of a resolution over each other, and says which amendment made each change."""

from __future__ import annotations

from itertools import pairwise
from typing import TYPE_CHECKING, NamedTuple

from office.documents.compare.clauses import Clause, Place
from office.documents.compare.rules import compare, merged_words
from office.official.document import Paragraph, Table
from office.publishing.resolutions.amended import pieces_of
from office.record.resolutions.text.pieces import Piece, tidy, units_of

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from office.official.document import Block
    from office.publishing.resolutions.shapes import Wording


class Passage(NamedTuple):
    """A paragraph or table. `by` is empty if it is unchanged; else one side may be missing."""

    place: Place
    old: Block | None
    new: Block | None
    by: tuple[Wording, ...] = ()

    @property
    def words(self) -> list[tuple[str, str]]:
        return merged_words(text_of(self.old), text_of(self.new))


def text_of(block: Block | None) -> str:
    return Piece("", block).text if block else ""


def passages(texts: Sequence[Wording]) -> list[Passage]:
    """Return every passage of the first and the last of some consecutive texts once."""
    first, last = texts[0].blocks, texts[-1].blocks
    if len(texts) == 1:
        return [Passage(it.place, one, one) for it, one in zip(_clauses(first), first, strict=True)]
    held = [(it, {tidy(text_of(one)) for one in it.blocks}) for it in texts]
    found: list[Passage] = []
    for line in compare(_clauses(first), _clauses(last)):
        old = first[line.old.page] if line.old else None
        new = last[line.new.page] if line.new else None
        place = next(it.place for it in (line.new, line.old) if it)
        own = {tidy(text_of(old)), tidy(text_of(new))} - {""}
        if not own or tidy(text_of(old)) == tidy(text_of(new)):  # a picture cannot be typed
            found.append(Passage(place, old, old))
        else:
            by = tuple(it for (_, was), (it, now) in pairwise(held) if own & (was ^ now))
            found += _drawable(Passage(place, old, new, by or (texts[-1],)))
    return found


def _clauses(blocks: Sequence[Block]) -> list[Clause]:
    """A clause's `page` is its block's index."""
    pieces = pieces_of(blocks)
    units = units_of(pieces)
    return [Clause(units[it.key].place, tidy(it.text), at) for at, it in enumerate(pieces)]


def _drawable(it: Passage) -> Iterator[Passage]:
    """Words are marked in paragraphs and in tables of one shape. All else is replaced whole."""
    if it.old and it.new and _shape(it.old) != _shape(it.new):
        yield from (it._replace(new=None), it._replace(old=None))
    else:
        yield it


def _shape(block: Block) -> object:
    if isinstance(block, Table):
        return [len(row) for row in (block.heads, *block.rows)]
    return isinstance(block, Paragraph)
