"""Splits an act into its own sentences, each with its place."""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from office.decisions.library.reading.provisions import independent_clauses
from office.decisions.library.sections import Section
from office.decisions.record.resolutions.text.fragments import BASIS, below, mark_in
from office.sessions.documents.compare.clauses import Place
from office.sessions.documents.compare.quotations import blank_quotations, quoted_positions

LONGEST_SENTENCE = 8000
_NUMBERING = re.compile(
    r"(?:Điều \w+\.|\d+(?:\.\d+)*[.)/](?= )|[a-zđ]{1,2}\d?[.)]|[-+•–]|\|(?: \d+\.? \|)?"
    r"|\d{1,3}(?= (?:\d+/\d{4}/|(?:Nghị quyết|Quyết định) (?:số )?\d)))? ?"  # a row typed with tabs
)
_SENTENCE_END = re.compile(
    r"(?<!TP)(?<!Tp)\. (?=[A-ZĐ])(?!Thời (?:gian|hạn) (?:ng[ưừ]ng|tạm|đình chỉ))"
    r"|(?<=thi hành):? (?=(?:Nghị quyết|Quyết định) này|Bãi bỏ)"
    r"|(?<=^Hiệu lực):? (?=Nghị quyết|Quyết định)"
)
_ASIDE = re.compile(r"\((?!trừ|ngoại trừ|riêng)[^()]*\)")
_ITEM = re.compile(
    r"[-+•–|\d]|[a-zđ]\d?[.)]|Điều \d|Khoản|Điểm|Phụ lục|(?:Nghị quyết|Quyết định) số"
)


class Sentence(NamedTuple):
    """A sentence of an act, with its place.

    `bare` is the text with filler in place of quotations and brackets.
    """

    text: str
    bare: str
    place: Place
    annex: int
    lead_in: Sentence | None = None  # of the list in which it is an item
    opens_paragraph: bool = True

    @property
    def with_lead_in(self) -> str:
        return f"{self.lead_in.text} {self.text}" if self.lead_in else self.text


def split_sentences(paragraph: str) -> Iterator[str]:
    """Yield a paragraph's sentences and independent clauses, without its number."""
    for sentence in _SENTENCE_END.split(_NUMBERING.sub("", paragraph, count=1)):
        yield from independent_clauses(sentence[:LONGEST_SENTENCE])


def blank_asides(sentence: str) -> str:
    """Return a sentence of the same length, with filler in place of quotations and brackets."""
    return _ASIDE.sub(
        lambda aside: "(" + "_" * (len(aside[0]) - 2) + ")", blank_quotations(sentence)
    )


def own_sentences(sections: Sequence[Section]) -> list[Sentence]:
    """Return the sentences of an act, without its heading, its bases and what it quotes."""
    first = next((at for at, section in enumerate(sections) if section.article), 0)
    return [sentence for section in sections[first:] for sentence in _sentences_of(section)]


def _sentences_of(section: Section) -> Iterator[Sentence]:
    quoted = quoted_positions(section.paragraphs)
    place = Place(section.article)
    lead_in: Sentence | None = None
    for position, paragraph in enumerate(section.paragraphs):
        is_heading = paragraph.isupper() and paragraph[0] != "|" and "NÀY" not in paragraph
        if position in quoted or (not section.article and (is_heading or BASIS.match(paragraph))):
            continue
        level, mark = mark_in(paragraph)
        if mark and level > 1 and section.article:
            place = below(place, level, mark[1])
        if lead_in and 0 < level <= lead_in.place.level:
            lead_in = None
        above = lead_in if _ITEM.match(paragraph) else None
        for at, text in enumerate(filter(None, split_sentences(paragraph))):
            sentence = Sentence(text, blank_asides(text), place, section.annex, above, not at)
            yield sentence
            above = None
            if text.endswith(":") and (not lead_in or "hiệu lực" in text):
                lead_in = sentence
