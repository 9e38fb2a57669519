"""Finds where a text names other acts, its own articles and abolished bodies."""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from office.decisions.library.draft_check.amendments import (
    REGULATION,
    Amendment,
    as_instruction,
    read_amendments,
)
from office.decisions.library.draft_check.bodies import AbolishedBody, BodyFinder
from office.decisions.library.draft_check.consolidation import ActText
from office.decisions.library.reading.citations import KINDS, Citation, find_citations
from office.decisions.library.reading.places import PLACES, places_in
from office.decisions.library.sections import Section, split_sections
from office.decisions.record.resolutions.text.fragments import BASIS, mark_in
from office.kit.act_numbers import read_number
from office.sessions.documents.compare.clauses import Place

CONTEXT = 400  # characters before a name that can explain it
_OWN_NUMBER = re.compile(r"(?:^|\| ?)(?:Nghị quyết )?số ?:", re.IGNORECASE)
_THIS = re.compile(
    r",? (?:của |tại )?(?:(?P<article>Điều)|(?P<regulation>Quy định|Quy chế)|Nghị quyết|Quyết định)"
    r"(?: (?:ban hành )?kèm theo (?:Nghị quyết|Quyết định))? này",
    re.IGNORECASE,
)
_ISSUED = r"\d/(?:[\w/&]|- ?){2,40}(?:[\d ,/.-]|ngày|tháng|năm){0,40}"
_ISSUER = re.compile(
    rf"{_ISSUED}(?:của|do) (?:bộ trưởng |chủ tịch |giám đốc |thường trực |liên |hđnd |ubnd "
    r"|(?:hội đồng|ủy ban|uỷ ban) nhân dân |(?:bộ|sở) [^.;:,]{1,50}(?:,| và| -) ){0,3}$",
    re.IGNORECASE,
)
_TITLE = re.compile(
    rf"{_ISSUED}(?:của [^.;:,]{{1,80}} )?(?:về|quy định|ban hành|hướng dẫn) [^.;:,]*$",
    re.IGNORECASE,
)
_KIND = rf"\b(?:(?i:{'|'.join(KINDS)})(?: liên tịch)?|NQ|QĐ|NĐ|TT)\b"
_SERIAL = r"\d{1,5}[a-zđ]?"
_IN_CLAUSE_ON_ACTS = re.compile(rf"{_KIND}[^.;]*$")
_WITHOUT_CODE = re.compile(
    rf"(?:{_KIND} (?:số ?:? ?)?|\bsố ?:? ?|(?<=, )|(?<= và ))"
    rf"(?P<number>{_SERIAL} ?[/-] ?(?:19|20)\d\d)(?! ?/|\d)"
    # "quyết định 3 nội dung" names no act, so a bare number needs an issuer, a date or a stop.
    rf"|{_KIND} (?P<called>số ?:? ?)?(?P<serial>{_SERIAL})\b"
    r"(?(called)|(?= của | ngày \d|[,.;)](?!\d)|$))"
)
_QUOTATION = re.compile(r'(?P<new>(?:bằng|thành|sung|sau|:) ?(?:các |cụm |từ )*)?[“"][^“”"]*[”"]?')


class Quote(NamedTuple):
    """A paragraph, and the span in it that matters."""

    text: str
    start: int = 0
    end: int = 0


class Reference(NamedTuple):
    """One cited place of an act, or the act as a whole."""

    citation: Citation
    place: Place
    attached: bool
    quote: Quote


class Mentions:
    """Finds the citations, references to itself and abolished bodies in one text."""

    def __init__(self, paragraphs: Sequence[str]) -> None:
        self.paragraphs = paragraphs
        self.amendments = [change for change in read_amendments(paragraphs) if change.citation]
        self._amending = {position for change in self.amendments for position in change.positions}
        self._citations = [find_citations(text) for text in paragraphs]
        self._body_start = next(
            (at for at, text in enumerate(paragraphs) if BASIS.match(text) or mark_in(text)[0]), 0
        )
        self._own_numbers = {
            citation.number
            for text, citations in zip(
                paragraphs[: self._body_start], self._citations, strict=False
            )
            for citation in citations[:1]
            if _OWN_NUMBER.search(text, 0, citation.end)
        }
        self._in_full: dict[str, Citation] = {}
        for citations in self._citations[self._body_start :]:
            for citation in citations:
                if citation.day or (citation.year if citation.name else citation.issuer):
                    self._in_full.setdefault(citation.number, citation)
                    self._in_full.setdefault(citation.name.lower(), citation)

    def in_full(self, citation: Citation) -> Citation:
        """Return the text's fuller citation of the same act, if it has one.

        An act is cited with its date and issuer once, and after that by its number or name.
        """
        full = self._in_full.get(citation.number or citation.name.lower())
        fits = full and citation.year in (None, full.year) and citation.issuer in ("", full.issuer)
        return replace(full, places=[]) if full and fits and not citation.day else citation

    def references(self) -> Iterator[Reference]:
        """Yield each act and place that the text cites or amends.

        For a place that an amendment adds, this yields the article or clause above it, since the
        new one cannot exist yet.
        """
        for position in range(self._body_start, len(self.paragraphs)):
            text = self.paragraphs[position]
            previous_end, is_instruction = 0, _is_instruction(text)
            for citation in self._citations[position]:
                before, previous_end = text[previous_end : citation.start], citation.end
                if citation.number in self._own_numbers:
                    continue
                places = (
                    [] if is_instruction and before == text[: citation.start] else citation.places
                )
                runs = list(PLACES.finditer(before)) if places else []
                named = before[runs[-1].start() :] if runs else ""
                quote = Quote(text, citation.start - len(named), citation.end)
                for place in places or [Place()]:
                    attached = bool(REGULATION.search(named))
                    yield Reference(self.in_full(citation), place, attached, quote)
        for change in self.amendments:
            if change.citation and change.place.level:
                place = Place(*change.place[: change.place.level - change.adds])
                quote = self._instruction_of(change)
                yield Reference(self.in_full(change.citation), place, change.attached, quote)

    def incomplete_citations(self) -> Iterator[tuple[str, Quote]]:
        """Yield each act that is named by a part of its number, such as "Nghị quyết 09/2021".

        The short name of an act that the text also cites in full is left out.
        """
        cited = (read_number(citation.number) for found in self._citations for citation in found)
        numbers = set(filter(None, cited))
        for position in range(self._body_start, len(self.paragraphs)):
            text, citations = self.paragraphs[position], self._citations[position]
            for match in _WITHOUT_CODE.finditer(text):
                end, short = match.end(), read_number(match["number"] or match["serial"])
                is_read = any(citation.start < end <= citation.end for citation in citations)
                if is_read or (short and any(map(short.fits, numbers))):
                    continue
                if _IN_CLAUSE_ON_ACTS.search(text, max(0, end - CONTEXT), end):
                    yield match[0], Quote(text, *match.span())

    def missing_own_places(self) -> Iterator[tuple[Place, Quote]]:
        """Yield each place that the text cites in itself but does not have.

        New wordings are skipped, because there "this resolution" means the amended one.
        """
        sections = split_sections(self.paragraphs)
        act_text = ActText(sections)
        located = ((section, text) for section in sections for text in section.paragraphs)
        for position, (section, text) in enumerate(located):
            if position not in self._amending:
                yield from _missing_places(act_text, section, text)

    def abolished_bodies(self, bodies: BodyFinder) -> Iterator[tuple[AbolishedBody, Quote]]:
        # An amending act's title repeats the issuer and title of the amended one.
        first = self._body_start if any(self._citations[: self._body_start]) else 0
        for position in range(first, len(self.paragraphs)):
            text = self.paragraphs[position]
            for start, end, body in bodies.find(text):
                if not _is_historical(text, start, self._citations[position]):
                    yield body, Quote(text, start, end)

    def _instruction_of(self, change: Amendment) -> Quote:
        text = self.paragraphs[change.positions.start]
        run = PLACES.search(text, len(text) - len(_without_number(text)))
        return Quote(text, *run.span()) if run else Quote(text)


def _missing_places(
    act_text: ActText, section: Section, text: str
) -> Iterator[tuple[Place, Quote]]:
    for run in PLACES.finditer(text):
        if not (this := _THIS.match(text, run.end())):
            continue
        within = f" Điều {section.article}" if this["article"] else ""
        for place in places_in(run[0] + within):
            annex = section.annex if within else act_text.annex_of(place, bool(this["regulation"]))
            if act_text.has(annex, place) is False:
                yield place, Quote(text, run.start(), this.end())


def _without_number(text: str) -> str:
    """Return a paragraph without its leading number or dash."""
    mark = mark_in(text)[1]
    return text[mark.end() :] if mark else text.lstrip("-–+ ")


def _is_instruction(text: str) -> bool:
    return bool(as_instruction(_without_number(text)))


def _is_historical(text: str, start: int, citations: list[Citation]) -> bool:
    """Return whether a name is in a cited act's issuer or title, or in struck-out words."""
    before = text[max(0, start - CONTEXT) : start]
    if _ISSUER.search(before) or _TITLE.search(before):
        return True
    is_instruction = _is_instruction(text)
    for quotation in _QUOTATION.finditer(text) if is_instruction else ():
        if quotation.start() < start < quotation.end():
            return not quotation["new"]
    if not citations:
        return False
    if start < citations[0].start:
        return is_instruction and bool(REGULATION.search(before))
    is_listed = text[citations[0].start :] == _without_number(text)
    cited = text[max(citation.start for citation in citations if citation.start <= start) : start]
    # In a paragraph that only cites acts, a name before the next break belongs to the citation.
    only_cites = is_instruction or is_listed or text.startswith("Căn cứ")
    return only_cites and not re.search(r"[.;] |sau:|, giao (?!thông|đất|dịch)", cited)
