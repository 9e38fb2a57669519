"""Finds a sentence or a relation in the stored text, so that only that text is ever quoted."""

from __future__ import annotations

from itertools import takewhile
from textwrap import shorten
from typing import TYPE_CHECKING, NamedTuple

from office.documents.compare.clauses import Place
from office.documents.compare.quotations import quoted_positions
from office.library.reading.citations import find_citations
from office.official.document import Paragraph
from office.record.life.redating import ABOUT_TIME
from office.record.life.rules import AMENDS
from office.record.resolutions.text.pieces import Piece, mark_in, units_of

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Sequence

    from office.library.sections import Section
    from office.record.life.relation import Relation

MAX_EXCERPTS = 5
MAX_LENGTH = 1500  # characters
_MATCHED_LENGTH = 150  # of a stored passage, which may have been cut or joined to its lead-in
_SHORTEST_PARAGRAPH = 20


class Excerpt(NamedTuple):
    text: str
    section: int  # its position in the act
    place: Place
    annex: int


def find_words(sections: Sequence[Section], words: str, *, wording: bool = False) -> list[Excerpt]:
    """Return the paragraphs that have these words. With `wording`, add what they go on to quote."""

    def has_words(paragraph: str) -> bool:
        mark = mark_in(paragraph)[1]
        own = paragraph[mark.end() :].strip() if mark else paragraph
        return words[:_MATCHED_LENGTH] in paragraph or (
            len(own) >= _SHORTEST_PARAGRAPH and own in words
        )

    likely = (at for at, it in enumerate(sections) if words and any(map(has_words, it.paragraphs)))
    return _excerpts(sections, list(likely), lambda text, _: has_words(text), wording=wording)


def find_relation(
    sections: Sequence[Section], relation: Relation, passage: str, changed: Sequence[Place]
) -> list[Excerpt]:
    """Return the paragraphs with which an act makes a relation, as far as it concerns `changed`.

    Without the `passage` from which it was read, they are those that name the other act.
    """
    wording, number = relation.kind == AMENDS, relation.cited.notation
    body = [at for at, section in enumerate(sections) if section.article and not section.annex]
    acting = {own for place in changed for own in relation.acting_places(place) if own.article}
    articles = [at for at in body if sections[at].article in {own.article for own in acting}]

    def is_acting(paragraph: str, place: Place) -> bool:
        return place in acting and bool(mark_in(paragraph)[1])

    def names_other(paragraph: str, _: Place) -> bool:
        return any(it.number == number for it in find_citations(paragraph))

    found = find_words(sections, passage, wording=wording)
    found += _excerpts(sections, articles, is_acting, wording=wording)
    if number and not (found and any(names_other(it.text, it.place) for it in found)):
        found += _excerpts(sections, articles or body, names_other, wording=wording)
    return sorted(dict.fromkeys(found), key=lambda it: (it.section, it.place))[:MAX_EXCERPTS]


def _excerpts(
    sections: Sequence[Section],
    positions: Sequence[int],
    fits: Callable[[str, Place], bool],
    *,
    wording: bool,
) -> list[Excerpt]:
    found = (it for at in positions for it in _in_section(sections[at], at, fits, wording=wording))
    return list(found)[:MAX_EXCERPTS]


def _in_section(
    section: Section, position: int, fits: Callable[[str, Place], bool], *, wording: bool
) -> Iterator[Excerpt]:
    lines = section.paragraphs
    quoted = quoted_positions(lines)
    units = units_of([Piece(str(at), Paragraph(line)) for at, line in enumerate(lines)])
    for at, unit in enumerate(units.values()):
        place = Place(section.article, *unit.place[1:]) if section.article else Place()
        if at in quoted or not fits(lines[at], place):
            continue
        rest = range(at + 1, len(lines) if wording else 0)
        new = [
            lines[it] for it in takewhile(lambda it: it in quoted or lines[it][:1] in '“"', rest)
        ]
        if sum(map(len, new)) > MAX_LENGTH:
            new = ["…", *filter(ABOUT_TIME.search, new)][:MAX_EXCERPTS]
        cut = (shorten(line, MAX_LENGTH, placeholder=" …") for line in (lines[at], *new))
        yield Excerpt("\n".join(cut), position, place, section.annex)
