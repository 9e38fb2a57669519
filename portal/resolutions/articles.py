"""Splits a resolution's text into articles as the office does, so that each gets its tasks."""

from collections.abc import Sequence
from itertools import groupby
from typing import NamedTuple

from office.decisions.record.archive.outline import id_of
from office.decisions.record.resolutions.text.fragments import mark_in
from office.public.publishing.resolutions.comparison import Passage, passages, text_of
from office.public.publishing.resolutions.shapes import (
    ANNEX,
    PublishedResolution,
    Relation,
    Wording,
)
from office.sessions.documents.compare.clauses import Place
from office.text.official.document import Block, Paragraph, Style


class Part(NamedTuple):
    """An article or an annex of a resolution's text.

    `number` is empty for what stands before, between and after the articles.
    """

    number: str
    heading: Passage | None
    passages: list[Passage]
    annex: int = 0  # counted from 1

    @property
    def anchors(self) -> dict[int, str]:
        """The HTML ids of the clauses and points, by the index of the passage that begins each.

        They are the same as in the XML. A repealed one keeps its id, unless another has taken its
        number.
        """
        first: dict[str, int] = {}
        for at, passage in sorted(enumerate(self.passages), key=lambda both: not both[1].new):
            level, mark = mark_in(text_of(passage.new or passage.old))
            if mark and (level, mark[1]) == (passage.place.level, passage.place.own):
                first.setdefault(id_of(passage.place, self.annex), at)
        if self.number:
            first.pop(self.anchor, None)  # the heading has it
        return {at: id for id, at in first.items() if self.number or self.annex}

    @property
    def anchor(self) -> str:
        return id_of(Place(self.number), self.annex)


def parts_of(texts: Sequence[Wording], *, marked: bool = True) -> list[Part]:
    """Split the last of some consecutive texts into articles and annexes.

    If `marked`, its passages show what has changed since the first text.
    """
    every = passages(texts) if texts else []
    if not marked:
        every = [
            Passage(passage.place, passage.new, passage.new) for passage in every if passage.new
        ]
    annexes = [
        at for at, passage in enumerate(every) if _key(passage.old).partition("#")[0] == ANNEX
    ]
    ends, results, seen = [*annexes, len(every)], [], {""}
    for number, run in groupby(every[: ends[0]], lambda passage: passage.place.article):
        in_article = list(run)
        results.append(
            Part("", None, in_article) if number in seen else _article(number, in_article)
        )
        seen.add(number)
    spans = enumerate(zip(annexes, ends[1:], strict=True), 1)
    return results + [
        Part("", every[start], every[start + 1 : end], n) for n, (start, end) in spans
    ]


def section_id(passage: Passage) -> str:
    return _key(passage.old).partition("#")[2]


def _key(block: Block | None) -> str:
    """Return a paragraph's key, which marks an annex or a section, or "" for any other block."""
    return block.key if isinstance(block, Paragraph) else ""


def whole_text(texts: Sequence[Wording]) -> str:
    """Return every paragraph that a resolution has ever had, once."""
    return " ".join(dict.fromkeys(text_of(block) for text in texts for block in text.blocks))


def changed_places(resolution: PublishedResolution, relation: Relation) -> list[Place]:
    changes = resolution.changes_by(relation.key) if relation.passive else []
    return list(dict.fromkeys(passage.place for passage in changes if passage.place.article))


def place_name(place: Place) -> str:
    """Name a place as the law does, in Vietnamese: "điểm a khoản 2 Điều 3"."""
    named = zip(("Điều", "khoản", "điểm"), place, strict=True)
    return " ".join(reversed([f"{name} {number}" for name, number in named if number]))


def _article(number: str, in_article: list[Passage]) -> Part:
    """Return an article with its heading split from its other passages.

    An article without a title is headed by its number alone.
    """
    first, *others = in_article
    block = first.new or first.old
    if getattr(block, "style", None) is Style.HEADING or not mark_in(text_of(block))[1]:
        return Part(number, first, others)
    (old_mark, old), (new_mark, new) = _cut(first.old), _cut(first.new)
    heading = Passage(first.place, new_mark or old_mark, new_mark or old_mark)
    return Part(number, heading, [first._replace(old=old, new=new), *others])


def _cut(block: Block | None) -> tuple[Block | None, Block | None]:
    """Split a paragraph into its leading number and the rest."""
    line = text_of(block)
    if mark := mark_in(line)[1]:
        return Paragraph(mark[0].strip(), key=_key(block)), Paragraph(line[mark.end() :])
    return None, block
