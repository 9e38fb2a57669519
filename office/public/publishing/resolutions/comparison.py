"""Lays two texts of a resolution over each other, and says which amendment made each change."""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import TYPE_CHECKING, NamedTuple

from office.decisions.record.resolutions.text.fragments import Fragment, tidy, units_of
from office.public.publishing.resolutions.amended import fragments_of
from office.sessions.documents.compare.clauses import Clause, Place
from office.sessions.documents.compare.rules import compare, merged_words
from office.text.official.document import Block, Paragraph, Table

if TYPE_CHECKING:
    from office.public.publishing.resolutions.shapes import Wording


class Passage(NamedTuple):
    """A paragraph or table in its old and its new form.

    `by` has the texts whose amendments changed it, and is empty if it is unchanged. `old` is None
    for an addition, and `new` for a removal.
    """

    place: Place
    old: Block | None
    new: Block | None
    by: tuple[Wording, ...] = ()

    @property
    def words(self) -> list[tuple[str, str]]:
        """Both forms as one text, in stretches that are "removed", "added" or kept ("")."""
        return merged_words(text_of(self.old), text_of(self.new))


def text_of(block: Block | None) -> str:
    return Fragment("", block).text if block else ""


def passages(texts: Sequence[Wording]) -> list[Passage]:
    """Compare the first and the last of some consecutive texts, passage by passage.

    A changed passage names the amendments that changed it.
    """
    first, last = texts[0].blocks, texts[-1].blocks
    if len(texts) == 1:
        return [
            Passage(clause.place, entry, entry)
            for clause, entry in zip(_clauses(first), first, strict=True)
        ]
    held = [(text, {tidy(text_of(block)) for block in text.blocks}) for text in texts]
    results: list[Passage] = []
    for line in compare(_clauses(first), _clauses(last)):
        old = first[line.old.page] if line.old else None
        new = last[line.new.page] if line.new else None
        place = next(clause.place for clause in (line.new, line.old) if clause)
        wordings = {tidy(text_of(old)), tidy(text_of(new))} - {""}
        if not wordings or tidy(text_of(old)) == tidy(text_of(new)):  # a picture cannot be typed
            results.append(Passage(place, old, old))
        else:
            by = tuple(entry for (_, was), (entry, now) in pairwise(held) if wordings & (was ^ now))
            results += _drawable(Passage(place, old, new, by or (texts[-1],)))
    return results


def _clauses(blocks: Sequence[Block]) -> list[Clause]:
    """Return blocks as clauses to compare. A clause's `page` is its block's index."""
    fragments = fragments_of(blocks)
    units = units_of(fragments)
    return [
        Clause(units[fragment.key].place, tidy(fragment.text), at)
        for at, fragment in enumerate(fragments)
    ]


def _drawable(passage: Passage) -> Iterator[Passage]:
    """Yield a changed passage, or its removal and addition if its words cannot be marked.

    Words are marked in paragraphs and in tables of one shape. All else is replaced whole.
    """
    if passage.old and passage.new and _shape(passage.old) != _shape(passage.new):
        yield from (passage._replace(new=None), passage._replace(old=None))
    else:
        yield passage


def _shape(block: Block) -> object:
    """Return a value that is equal for two blocks if they can be compared word by word."""
    if isinstance(block, Table):
        return [len(row) for row in (block.heads, *block.rows)]
    return isinstance(block, Paragraph)
