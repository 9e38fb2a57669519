"""Where a rule or a setting is laid down, as the council words it, each version with its day."""

import re
from collections.abc import Callable
from typing import TYPE_CHECKING

from msgspec import Struct

from hub.errors import UserError
from hub.meeting.shape import Shape

if TYPE_CHECKING:
    from hub.meeting.state.meeting import Meeting

LONGEST = 500
VERSIONS = 20
_DAY = re.compile(r"\d{4}-\d{2}-\d{2}")
# The National Assembly numbers its laws and its resolutions alike.
ASSEMBLY_RESOLUTIONS = frozenset({"35/2012/QH13", "85/2014/QH13", "96/2023/QH15", "203/2025/QH15"})
KINDS = {"QH": "law", "NQ": "resolution", "UBTVQH": "resolution", "NĐ": "decree", "QĐ": "decision"}
_BARE = re.compile(
    rf"(^|; ?|[Đđ]iều \d+,? )(?:[Ss]ố )?(\d+/(?:\d{{4}}/)?({'|'.join(KINDS)})(?:\d+|-\w+))"
)


class Citation(Struct, frozen=True):
    """Where something is laid down, and from which day on; an empty day is always."""

    text: str
    effective_from: str = ""


class CitationShape(Shape, frozen=True):
    """The council's own citation of a ground, put before the catalogue's."""

    text: str
    effective_from: str | None = None


Versions = dict[str, tuple[Citation, ...]]


def checked_citation(citation: Citation) -> Citation:
    """Return a citation without blanks around it; raise UserError when it can't be."""
    text = " ".join(citation.text.split())
    if len(text) > LONGEST:
        raise UserError("text_too_long", most=LONGEST)
    if citation.effective_from and not _DAY.fullmatch(citation.effective_from):
        raise UserError("wrong_day")
    return Citation(text, citation.effective_from)


def with_citation(before: Versions, subject: str, citation: Citation) -> Versions:
    """Return all citations with one version more; an empty text takes that day's version away."""
    citations = [
        entry
        for entry in before.get(subject, ())
        if entry.effective_from != citation.effective_from
    ]
    versions = [*citations, citation] if citation.text else citations
    if len(versions) > VERSIONS:
        raise UserError("citation_versions", most=VERSIONS)
    ordered = tuple(sorted(versions, key=lambda entry: entry.effective_from))
    others = {value: result for value, result in before.items() if value != subject}
    return {**others, subject: ordered} if ordered else others


def own_citation(meeting: Meeting, subject: str) -> Citation | None:
    """Return the council's own citation in force when the session begins, if it has one."""
    day = meeting.session.starts[:10]
    versions = meeting.citations.get(subject, ())
    citations = [citation for citation in versions if not day or citation.effective_from <= day]
    return citations[-1] if citations else None


def citation_shapes(meeting: Meeting) -> dict[str, CitationShape] | None:
    """Return the council's own citations in force, for the screens to explain with."""
    own = {subject: own_citation(meeting, subject) for subject in meeting.citations}
    shown = {
        subject: CitationShape(text=citation.text, effective_from=citation.effective_from or None)
        for subject, citation in own.items()
        if citation
    }
    return shown or None


def name_acts(citation: str, name: Callable[[str], str]) -> str:
    """Put the name of its kind before each legal act that is cited by its number alone."""

    def named(match: re.Match[str]) -> str:
        kind = "resolution" if match[2] in ASSEMBLY_RESOLUTIONS else KINDS[match[3]]
        return f"{match[1]}{name(kind)} {match[2]}"

    return _BARE.sub(named, citation)


def citation_pattern(citation: str) -> str:
    """Return `{law} 72/2025/QH15`, which each screen completes in its own language."""
    return name_acts(citation, lambda kind: f"{{{kind}}}")
