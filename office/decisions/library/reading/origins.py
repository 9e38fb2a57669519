"""Finds the provisions with which an act changes another, since they may start or end apart.

Such a provision is the origin of the change.
"""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from office.decisions.library.reading.citations import find_citations
from office.decisions.library.reading.places import places_in
from office.decisions.library.sections import Section
from office.decisions.record.life.relation import WHOLE, contains
from office.decisions.record.resolutions.text.fragments import Fragment, units_of
from office.sessions.documents.compare.clauses import Place
from office.sessions.documents.compare.quotations import blank_quotations, quoted_positions
from office.text.official.document import Paragraph

_HEADING = re.compile(r"^Điều \w+\W*")
_CHANGES = re.compile(r"sửa|bổ sung|điều chỉnh|thay|bỏ|hiệu lực|ng[ưừ]ng|đình chỉ|chấm dứt", re.I)


class _Paragraph(NamedTuple):
    place: Place
    words: str  # without its heading and quotations
    cited: set[str]  # acts' numbers


class Origins:
    """Finds which of an act's provisions make a relation.

    It reads an article once, however many acts that names.
    """

    def __init__(self, sections: Sequence[Section]) -> None:
        articles = (section for section in sections if section.article and not section.annex)
        self._articles = [(section, "\n".join(section.paragraphs)) for section in articles]
        self._read: dict[int, list[_Paragraph]] = {}

    def find(self, number: str, places: Sequence[Place]) -> list[tuple[Place, Place]]:
        """Return pairs of a provision of this act and the place that it changes in act `number`.

        Only changes to `places` count. If `places` is empty, each provision that cites the act is
        paired with `WHOLE`.
        """
        found = [
            (origin, changed)
            for origin, words, cited in self._paragraphs_about(number)
            for changed in (places_in(words) if places else [WHOLE] * bool(cited))
            if not places or changed in places
        ]
        # A heading lists the places that the clauses below it change.
        return [
            (origin, changed)
            for origin, changed in dict.fromkeys(found)
            if not any(
                other != origin and to == changed and contains(origin, other) for other, to in found
            )
        ]

    def _paragraphs_about(self, number: str) -> Iterator[_Paragraph]:
        """Yield the paragraphs of amending articles that concern the act with this number."""
        serial = number.partition("/")[0].lstrip("0")
        for at, (section, text) in enumerate(self._articles if number else ()):
            if serial not in text:
                continue
            if at not in self._read:
                self._read[at] = list(_read_article(section)) if _CHANGES.search(text) else []
            yield from _about(self._read[at], number)


def _read_article(section: Section) -> Iterator[_Paragraph]:
    """Yield an article's unquoted paragraphs, each with its place and the acts it cites."""
    lines = section.paragraphs
    quoted = quoted_positions(lines)
    units = units_of([Fragment(str(at), Paragraph(line)) for at, line in enumerate(lines)])
    for at, unit in enumerate(units.values()):
        if at not in quoted:
            words = blank_quotations(_HEADING.sub("", lines[at]))
            cited = {citation.number for citation in find_citations(words)} - {""}
            yield _Paragraph(Place(section.article, *unit.place[1:]), words, cited)


def _about(paragraphs: Sequence[_Paragraph], number: str) -> Iterator[_Paragraph]:
    """Yield the paragraphs that name the act, and those below them that name no other."""
    is_about = False
    for paragraph in paragraphs:
        is_about = number in paragraph.cited if paragraph.cited else is_about
        if is_about and (paragraph.cited or " này" not in paragraph.words):
            yield paragraph
