"""Decides whether two texts say the same, whatever their format and spacing."""

import re
import unicodedata
from collections.abc import Iterable, Sequence

from office.decisions.library.sections import Section
from office.sessions.documents.compare.breaks import RULE

_TOKEN = re.compile(r"[^\W_]+|[^\w\s|*#]")  # bars and stars are a file's layout
_TYPOGRAPHY = str.maketrans("\u2013\u2014“”\u2018\u2019", "--\"\"''")
_RECITALS = "Căn cứ", "Xét ", "Theo đề nghị"


def is_same_text(first: Sequence[Section], second: Sequence[Section]) -> bool:
    """Return whether two files have the same text.

    The order of the letterhead's words is ignored, since formats read its two columns in different
    orders.
    """
    return _split_frame(first) == _split_frame(second)


def repeats_record(file: Sequence[Section], record: Sequence[Section]) -> bool:
    """Return whether a file has the same text as a resolution that was adopted at a session here.

    `record` is that resolution's stored text. Only the body and annexes are compared, since no more
    is stored.
    """
    if not record or {part.annex for part in file} != {part.annex for part in record}:
        return False
    articles = [_tokens(_lines(part for part in text if part.article)) for text in (file, record)]
    if articles[0] != articles[1]:
        return False
    for annex in {part.annex for part in record}:
        written, kept = (
            " ".join(_tokens(_lines(part for part in text if part.annex == annex)))
            for text in (file, record)
        )
        # The file may also have a letterhead, signatures and a heading above each annex.
        if not (written.endswith(kept) if annex else kept in written):
            return False
    return True


def _split_frame(sections: Sequence[Section]) -> tuple[list[str], list[str]]:
    """Return the body's words in order, and those of the letterhead and signatures sorted."""
    has_articles = any(section.article for section in sections)
    body: list[str] = []
    frame: list[str] = []
    for section in sections:
        is_body = section.article or section.annex or not has_articles
        for line in section.paragraphs:
            (body if is_body or line.startswith(_RECITALS) else frame).append(line)
    return _tokens(body), sorted(word.casefold() for word in _tokens(frame) if word.isalnum())


def _lines(sections: Iterable[Section]) -> list[str]:
    return [line for section in sections for line in section.paragraphs]


def _tokens(lines: Iterable[str]) -> list[str]:
    """Return the words and punctuation of lines, without layout and typographic variants."""
    text = " ".join(line for line in lines if not RULE.fullmatch(line.replace("|", "")))
    text = unicodedata.normalize("NFC", text).translate(_TYPOGRAPHY)
    return _TOKEN.findall(text.replace("./.", "."))
