"""An act's text for its page, with the later changes beside the parts that they concern."""

from collections.abc import Iterator, Sequence

from msgspec import Struct

from office.decisions.library.acts import Act, grounds_key
from office.decisions.library.sections import Section, section_anchor
from office.decisions.record.life.force import Force
from office.decisions.record.life.relation import contains
from office.decisions.record.life.rules import ENDED
from office.decisions.record.resolutions.effect import Relation
from office.decisions.record.resolutions.text.fragments import Fragment, parse_blocks, units_of
from office.sessions.documents.compare.clauses import Place


class MarkedBlock(Struct, frozen=True):
    piece: Fragment
    ended: bool
    changes: list[Relation]


class SectionStatus(Struct, frozen=True):
    article: str
    force: Force
    grounds: str  # its `grounds_key`


def mark_text(act: Act, sections: Sequence[Section]) -> dict[str, list[MarkedBlock]]:
    return {
        section_anchor(position): list(_mark_section(act, section, position))
        for position, section in enumerate(sections)
    }


def section_statuses(act: Act, sections: Sequence[Section]) -> dict[str, SectionStatus]:
    """Return by anchor the status of each section that shows one of its own.

    A link opens the page at a section, where the act's own status is out of sight.
    """
    return {
        section_anchor(position): SectionStatus(
            section.article, act.force(place, section.annex), grounds_key(place, section.annex)
        )
        for position, section in enumerate(sections)
        if section.article or section.annex
        if act.status_beside(place := Place(section.article), section.annex)
    }


def _mark_section(act: Act, section: Section, position: int) -> Iterator[MarkedBlock]:
    """Yield a section's pieces, each with the changes that begin at it."""
    blocks = parse_blocks("\n".join(section.paragraphs))
    pieces = [Fragment(f"{position + 1}.{at + 1}", block) for at, block in enumerate(blocks)]
    changes = [
        (place, relation)
        for relation in (*act.history.dates.get(act.key, ()), *act.upon)
        if relation.in_annex == bool(section.annex)
        for place in relation.places
        if place.article == section.article
    ]
    if not changes:
        yield from (MarkedBlock(piece, False, []) for piece in pieces)
        return
    units = units_of(pieces)
    starts = {unit.place: key for key, unit in reversed(units.items())}
    for piece in pieces:
        # A clause that was added later is not in this text, and is noted at its article.
        here = (found for place, found in changes if starts.get(place, pieces[0].key) == piece.key)
        place = units[piece.key].place
        is_named = any(contains(own, place) for own, _ in changes)
        ended = is_named and act.force(place, section.annex).status in ENDED
        yield MarkedBlock(piece, ended, list(dict.fromkeys(here)))
