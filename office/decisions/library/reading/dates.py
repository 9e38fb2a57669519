"""Reads when an act was adopted and takes effect, and the period for which it is made."""

import re
from collections.abc import Sequence
from datetime import date

from office.decisions.library.reading.citations import KINDS
from office.decisions.record.resolutions.text.effective_dates import date_at, main_date
from office.decisions.record.resolutions.text.fragments import Fragment
from office.text.official.document import Paragraph

THIS_ACT = rf"(?:{'|'.join(KINDS)})(?: liên tịch)? này"
_THIS_ACT = re.compile(
    rf"{THIS_ACT}|(?:nghị quyết|quyết định)(?= có hiệu lực| (?:đã )?được H)", re.I
)
_ADOPTED = re.compile(
    r"thông qua(?:(?!hiệu lực)[^.;]){0,80}?(?=ngày)|(?=ngày[^.;]{8,25} thông qua)"
)
_PERIOD = re.compile(
    r"(?:(?P<school>năm học)|giai đoạn|thời kỳ|nhiệm kỳ|\d năm)(?: từ)?(?: năm)? \(?\d{4}"
    r" ?(?:[-–]|đến(?: năm)?) ?(?P<end>20\d\d)|đến (?:hết )?năm (?P<until>20\d\d)"
)
_OUTLOOK = re.compile(r"(?:tầm nhìn|định hướng|có xét)(?: đến)?(?: năm)? \d{4}")
_NO_PERIOD = re.compile(
    r"năm (?:học )?tiếp theo|trở đi|từ năm học(?!.* đến )|^(?:về việc |về )?bãi bỏ"
    r"|kết quả|chất vấn|kéo dài(?!.* đến )"
)


def own_statements(paragraphs: Sequence[str]) -> list[str]:
    """Return the paragraphs in which an act speaks of itself.

    Whatever it calls itself is replaced with "Nghị quyết này".
    """
    replaced = (_THIS_ACT.subn("Nghị quyết này", text) for text in paragraphs)
    return [text for text, count in replaced if count]


def adoption_day(statements: Sequence[str]) -> date | None:
    for text in reversed(statements):
        enacted = re.search(
            r"Nghị quyết này[^.]{0,80}?được (?:Hội|HĐND|Quốc hội|.. ban|thông qua|.ỳ họp)", text
        )
        if enacted and (match := _ADOPTED.search(text, enacted.start(), enacted.end() + 250)):
            return date_at(text, match.end())
    return None


def effective_day(statements: Sequence[str], adopted: date | None) -> date | None:
    # A date that was filled in by hand keeps the dots of its blank.
    texts = (re.sub(r"(ngày|tháng) [.…]*(\d+)[.…]* ", r"\1 \2 ", text) for text in statements)
    fragments = [Fragment("", Paragraph(text)) for text in texts]
    stated = main_date(fragments, adopted or date.min)
    return plausible(stated.day) if stated else None


def plausible(day: date | None) -> date | None:
    """Return the day if it lies between 1945 and 2100, and otherwise None."""
    return day if day and 1945 <= day.year <= 2100 else None


def period_end(title: str) -> date | None:
    """Return the last day of the period or school year for which a title says the act is made."""
    words = _OUTLOOK.sub("", title.lower())
    ends = (
        date(int(match["end"] or match["until"]), 8 if match["school"] else 12, 31)
        for match in _PERIOD.finditer(words)
    )
    return None if _NO_PERIOD.search(words) else max(ends, default=None)
