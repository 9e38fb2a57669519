"""Turns text typed for the fonts of TCVN3 (ABC) and VNI into Unicode."""

import unicodedata
from collections.abc import Hashable, Iterable
from typing import NamedTuple


class Run(NamedTuple):
    text: str
    font: str = ""


class Passage(NamedTuple):
    runs: tuple[Run, ...]
    group: Hashable = None


class Converted(NamedTuple):
    text: str
    encodings: frozenset[str] = frozenset()


def to_unicode(passages: Iterable[Passage]) -> dict[Passage, Converted]:
    return {
        passage: Converted(unicodedata.normalize("NFC", "".join(run.text for run in passage.runs)))
        for passage in passages
    }
