"""Keeps the raised and lowered text of a cell, except where it is only a way to write a time."""

import re
from collections.abc import Iterator
from itertools import groupby
from typing import TYPE_CHECKING

from office.kit.old_fonts.encodings import DECODED
from office.kit.word_text.indices import shifted

if TYPE_CHECKING:
    from office.kit.tabular.formats.book import Span

# "giê" and "giôø" are "giờ" in the old fonts, which are converted later.
_TIME = re.compile(
    r"(?<!\d)(?:[01]?\d|2[0-4])\s?(?:(?:giờ|giê|giôø|h|g)(?![^\W\d])\s?(?:[0-5]\d)?|[:.][0-5]\d)"
    r"\s?(?:phút|ph?\b|['’\u2032])?|\d+\s?(?:phút|ph?\b)",
    re.I,
)
_NOTE_MARK = re.compile(r"\((?:\d{1,2}|\*+)\)")


def write_indices(spans: list[Span]) -> Iterator[Span]:
    """Yield a cell's spans with raised and lowered text rewritten as plain text, as in "m²".

    Nothing is rewritten in a cell that is raised as a whole, in a time, or in the mark of a note,
    "(1)".
    """
    if len({font.shift for text, font in spans if text.strip()}) < 2:
        yield from spans
        return
    # With its times blanked, the text shows which shifted parts say something else.
    rest = _TIME.sub(lambda time: " " * len(time[0]), "".join(text for text, _ in spans))
    end = 0
    for shift, group in groupby(spans, lambda span: span[1].shift):
        own = list(group)
        text, font = "".join(text for text, _ in own), own[0][1]
        start, end = end, end + len(text)
        is_time = rest[start:end] != text and not rest[start:end].strip(" \xa0\n-–.,;:)")
        if not shift or is_time or _NOTE_MARK.fullmatch(text.strip()):
            yield from own
        else:
            yield shifted(text, shift), font._replace(name=DECODED) if text.isascii() else font
