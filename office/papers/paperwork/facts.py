"""Finds the words of a drafted paper that come from the record.

A module words a paper by filling the catalogue's sentences with bodies, people, dates, places and
figures. So a drafted line is matched with its sentence again: the sentence's own words may be
reworded, and all the others are the record's. A line without a sentence is the record's as a whole.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from enum import IntEnum, auto
from functools import lru_cache
from typing import NamedTuple

from msgspec import Struct

from hub.catalogue import LANGUAGES, catalogue, council_level, delegation_wording
from office.papers.paperwork.tokens import NUMBERING, Token, find_run, keys_of
from office.text.official.document import Block, Paragraph, Style
from office.text.official.inline_styles import display_block
from office.text.official.marks import plain_text

_PLACEHOLDER = re.compile(r"[{\[]([\w ]+)[^{}\[\]]*[}\]]")  # "{day}", or "[ngày]" in a template
# Placeholders for what somebody wrote in sentences, as opposed to a name or a figure.
_PROSE = {"text", "words", "summary", "reason", "reasons", "objection", "basis", "scope", "fields"}
_LONGEST_VALUE = 12  # words; anything longer is prose too
_FEWEST_LETTERS = 4  # of a sentence's own, for a line to count as made from it
_ENDING = " .,;:/"


class Rule(IntEnum):
    """How far a line may be changed, the freest first."""

    TEXT = auto()  # proposed text: only the values in it are the record's
    RECORD = auto()  # only the sentence around the record's words may be reworded
    VOTED = auto()  # any change needs a reason, and the people in it stay
    TASK = auto()  # it gives somebody work, and reads as the record has it
    COUNT = auto()  # counts, verdicts and people that cannot be changed at all


class RecordBlock(Struct, frozen=True):
    """A block of a paper as the record words it."""

    block: Block
    rule: Rule

    @property
    def text(self) -> str:
        return plain_text(self.block)


class Fact(NamedTuple):
    start: int
    end: int
    exact: bool  # else it is prose, in which only figures, names and negations are sure to matter


class _Sentence(NamedTuple):
    literals: tuple[str, ...]  # in lower case; one more than there are placeholders
    placeholders: tuple[str, ...]


def facts_in(line: RecordBlock, tokens: Sequence[Token], quoted: Iterable[str]) -> list[Fact]:
    """Return a line's facts. `quoted` are words that its module knows to be the record's."""
    facts = list(_quotations([token.key for token in tokens], quoted))
    block, is_text = display_block(line.block), line.rule is Rule.TEXT
    if not isinstance(block, Paragraph):
        return facts  # a table of the record is compared as a whole
    values = _values_in(line.text)
    if values is None and is_text:
        dates = (at for at, token in enumerate(tokens) if token.kind == "date")
        return [*facts, *(Fact(at, at + 1, exact=False) for at in dates)]
    if values is None or (not values and not is_text and _may_be_verdict(block)):
        return [*facts, Fact(0, len(tokens), exact=False)]
    for name, start, end in values:
        inside = [at for at, token in enumerate(tokens) if token.start < end and token.end > start]
        exact = name not in _PROSE and len(inside) <= _LONGEST_VALUE
        if inside and not (is_text and name in _PROSE):
            facts.append(Fact(inside[0], inside[-1] + 1, exact))
    return facts


def _may_be_verdict(paragraph: Paragraph) -> bool:
    """Return whether a sentence without values may be one that the record chose among several."""
    return paragraph.style is Style.BODY and not paragraph.text.endswith(":")


def _quotations(keys: list[str], quoted: Iterable[str]) -> Iterator[Fact]:
    """Yield a fact for each place where a line's tokens hold one of the `quoted` phrases."""
    for run in map(keys_of, quoted):
        at = find_run(keys, run)
        while at is not None:
            yield Fact(at, at + len(run), exact=True)
            at = find_run(keys, run, at + len(run))


def _values_in(line: str) -> list[tuple[str, int, int]] | None:
    """Return each placeholder's name and span in a line, or None if no sentence fits the line."""
    numbering = NUMBERING.match(line)
    start, words = numbering.end() if numbering else 0, line.lower().rstrip(_ENDING)
    for sentence in _sentences(council_level.get(), delegation_wording.get()):
        if (values := _fit(sentence, words, start)) is not None:
            return values
    return None


def _fit(sentence: _Sentence, words: str, start: int) -> list[tuple[str, int, int]] | None:
    """Return each placeholder's name and span if the words match a sentence, or else None."""
    first, *rest = sentence.literals
    if not (words.startswith(first, start) and words.endswith(sentence.literals[-1])):
        return None
    values, at = [], start + len(first)
    for number, (name, literal) in enumerate(zip(sentence.placeholders, rest, strict=True), 1):
        end = len(words) - len(literal) if number == len(rest) else words.find(literal, at)
        if end < at:
            return None
        values.append((name, at, end))
        at = end + len(literal)
    return values if at == len(words) else None


@lru_cache(maxsize=2)
def _sentences(level: str, for_delegation: bool) -> list[_Sentence]:
    """Return the lines of the Vietnamese catalogue, those with most fixed letters first.

    The arguments only key the cache: the catalogue's wording depends on them.
    """
    sentences = set()
    for pattern in catalogue(LANGUAGES[0]).values():
        for line in pattern.splitlines():
            numbering = NUMBERING.match(line)
            parts = _PLACEHOLDER.split(line[numbering.end() if numbering else 0 :].rstrip(_ENDING))
            sentences.add(_Sentence(tuple(map(str.lower, parts[::2])), tuple(parts[1::2])))
    letters = {
        sentence: sum(map(str.isalpha, "".join(sentence.literals))) for sentence in sentences
    }
    usable = (sentence for sentence in sentences if letters[sentence] >= _FEWEST_LETTERS)
    return sorted(usable, key=lambda sentence: (-letters[sentence], sentence))
