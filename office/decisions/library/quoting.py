"""Finds a sentence or a relation in the stored text, so that only that text is ever quoted."""

from collections.abc import Callable, Iterator, Sequence
from itertools import takewhile
from textwrap import shorten
from typing import NamedTuple

from office.decisions.library.reading.citations import find_citations
from office.decisions.library.sections import Section
from office.decisions.record.life.redating import ABOUT_TIME
from office.decisions.record.life.relation import Relation
from office.decisions.record.life.rules import AMENDS
from office.decisions.record.resolutions.text.fragments import Fragment, mark_in, units_of
from office.sessions.documents.compare.clauses import Place
from office.sessions.documents.compare.quotations import quoted_positions
from office.text.official.document import Paragraph

MAX_EXCERPTS = 5
MAX_LENGTH = 1500  # characters
_MATCHED_LENGTH = 150  # of a stored passage, which may have been cut or joined to its lead-in
_SHORTEST_PARAGRAPH = 20


class Excerpt(NamedTuple):
    """A paragraph of a stored text, with where it stands."""

    text: str
    section: int  # its position in the act
    place: Place
    annex: int


def find_words(sections: Sequence[Section], words: str, *, wording: bool = False) -> list[Excerpt]:
    """Return the paragraphs that have these words.

    With `wording`, each also includes the new wording that it goes on to quote.
    """

    def has_words(paragraph: str) -> bool:
        mark = mark_in(paragraph)[1]
        unnumbered = paragraph[mark.end() :].strip() if mark else paragraph
        return words[:_MATCHED_LENGTH] in paragraph or (
            len(unnumbered) >= _SHORTEST_PARAGRAPH and unnumbered in words
        )

    likely = (
        at
        for at, section in enumerate(sections)
        if words and any(map(has_words, section.paragraphs))
    )
    return _excerpts(sections, list(likely), lambda text, _: has_words(text), wording=wording)


def find_relation(
    sections: Sequence[Section], relation: Relation, passage: str, changed: Sequence[Place]
) -> list[Excerpt]:
    """Return the paragraphs in which an act amends or ends another, in the order of the text.

    They are those with the words of `passage`, from which the relation was read, and those that
    change the places in `changed`. If none of them cites the other act, paragraphs that do are
    added.
    """
    wording, number = relation.kind == AMENDS, relation.cited.notation
    body = [at for at, section in enumerate(sections) if section.article and not section.annex]
    acting = {
        origin for place in changed for origin in relation.acting_places(place) if origin.article
    }
    articles = [at for at in body if sections[at].article in {origin.article for origin in acting}]

    def is_acting(paragraph: str, place: Place) -> bool:
        return place in acting and bool(mark_in(paragraph)[1])

    def names_other(paragraph: str, _: Place) -> bool:
        return any(cited.number == number for cited in find_citations(paragraph))

    found = find_words(sections, passage, wording=wording)
    found += _excerpts(sections, articles, is_acting, wording=wording)
    if number and not (
        found and any(names_other(excerpt.text, excerpt.place) for excerpt in found)
    ):
        found += _excerpts(sections, articles or body, names_other, wording=wording)
    return sorted(dict.fromkeys(found), key=lambda excerpt: (excerpt.section, excerpt.place))[
        :MAX_EXCERPTS
    ]


def _excerpts(
    sections: Sequence[Section],
    positions: Sequence[int],
    fits: Callable[[str, Place], bool],
    *,
    wording: bool,
) -> list[Excerpt]:
    """Return the first paragraphs that fit, from the sections at these positions."""
    found = (
        excerpt
        for at in positions
        for excerpt in _in_section(sections[at], at, fits, wording=wording)
    )
    return list(found)[:MAX_EXCERPTS]


def _in_section(
    section: Section, position: int, fits: Callable[[str, Place], bool], *, wording: bool
) -> Iterator[Excerpt]:
    """Yield a section's unquoted paragraphs that fit, shortened for display."""
    lines = section.paragraphs
    quoted = quoted_positions(lines)
    units = units_of([Fragment(str(at), Paragraph(line)) for at, line in enumerate(lines)])
    for at, unit in enumerate(units.values()):
        place = Place(section.article, *unit.place[1:]) if section.article else Place()
        if at in quoted or not fits(lines[at], place):
            continue
        rest = range(at + 1, len(lines) if wording else 0)
        new = [
            lines[index]
            for index in takewhile(lambda index: index in quoted or lines[index][:1] in '“"', rest)
        ]
        if sum(map(len, new)) > MAX_LENGTH:
            new = ["…", *filter(ABOUT_TIME.search, new)][:MAX_EXCERPTS]
        cut = (shorten(line, MAX_LENGTH, placeholder=" …") for line in (lines[at], *new))
        yield Excerpt("\n".join(cut), position, place, section.annex)
