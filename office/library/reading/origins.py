"""Finds the provisions with which an act changes another, since they may start or end apart."""

import re
from collections.abc import Iterator, Sequence

from office.documents.compare.clauses import Place
from office.documents.compare.quotations import blank_quotations, quoted_positions
from office.library.reading.citations import find_citations
from office.library.reading.places import places_in
from office.library.sections import Section
from office.official.document import Paragraph
from office.record.life.relation import WHOLE, contains
from office.record.resolutions.text.pieces import Piece, units_of

_HEADING = re.compile(r"^Điều \w+\W*")
_CHANGES = re.compile(r"sửa|bổ sung|điều chỉnh|thay|bỏ|hiệu lực|ng[ưừ]ng|đình chỉ|chấm dứt", re.I)


def find_origins(
    sections: Sequence[Section], number: str, places: Sequence[Place]
) -> list[tuple[Place, Place]]:
    """Return each acting provision with the one of `places` that it changes in the act `number`.

    Without `places`, they are the provisions that name the act.
    """
    found = [
        (own, changed)
        for section in sections
        if number and section.article and not section.annex
        for own, words, names_it in _paragraphs_about(section, number)
        for changed in (places_in(words) if places else [WHOLE] * names_it)
        if not places or changed in places
    ]
    # A heading lists the places that the clauses below it change.
    return [
        (own, changed)
        for own, changed in dict.fromkeys(found)
        if not any(other != own and to == changed and contains(own, other) for other, to in found)
    ]


def _paragraphs_about(section: Section, number: str) -> Iterator[tuple[Place, str, bool]]:
    """Yield the paragraphs that name the act, and those below them that name no other."""
    lines, serial = section.paragraphs, number.partition("/")[0].lstrip("0")
    text = "\n".join(lines)
    if serial not in text or not _CHANGES.search(text):
        return
    quoted, is_about = quoted_positions(lines), False
    units = units_of([Piece(str(at), Paragraph(line)) for at, line in enumerate(lines)])
    for at, unit in enumerate(units.values()):
        if at in quoted:
            continue
        words = blank_quotations(_HEADING.sub("", lines[at]))
        cited = {citation.number for citation in find_citations(words)} - {""}
        is_about = number in cited if cited else is_about
        if is_about and (cited or " này" not in words):
            yield Place(section.article, *unit.place[1:]), words, bool(cited)
