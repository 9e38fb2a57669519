"""Highlights the concrete and vague parts of an answer, and sums up the places' replies."""

import re
import unicodedata
from collections.abc import Collection, Iterator

from office.casework.petitions.rules import Confirmation, Result

DATED = (Result.IN_PROGRESS, Result.PLANNED)
CONCRETE, VAGUE = "hard", "soft"

_EVASION = (
    r"(?:(?:sẽ|đang|tiếp tục) )*(?:nghiên cứu|tham mưu|xem xét)"
    r"|(?:(?:sẽ|đang|tiếp tục) )+(?:phối hợp|rà soát|quan tâm|chỉ đạo|đề xuất|kiến nghị|đôn đốc)"
    r"|phấn đấu|từng bước|ghi nhận|(?:trong )?thời gian (?:tới|đến|sớm nhất)"
    r"|khi (?:có|đủ) (?:đủ )?(?:điều kiện|nguồn vốn|nguồn lực|kinh phí)"
    r"|khi (?:cân đối|bố trí) được(?: nguồn)?(?: vốn| kinh phí)?|vào thời điểm (?:thích|phù) hợp"
)
_VAGUE = re.compile(rf"\b(?:{_EVASION})(?:,? (?:{_EVASION}))*\b", re.IGNORECASE)
_TIME = re.compile(
    r"\b(?:\d\d?[/-]\d\d?[/-]\d{4}|ngày \d\d?/\d\d?|tháng \d\d?|quý (?:[1-4]|IV|I{1,3})|năm 20\d\d"
    r"|thứ (?:hai|ba|tư|năm|sáu|bảy) h[ằà]ng tuần|(?:trong|sau|trước) \d+ (?:ngày|tuần|tháng))\b",
    re.IGNORECASE,
)
_DEED = re.compile(r"\bđã (?!có\b)[^\d]{1,120}\d", re.IGNORECASE)
# The number and day of a paper that is cited promise nothing.
_CITED = re.compile(r"\b\d+/(?:\d{4}/)?[^\W\d][\w-]*(?:,? ngày \d[\d/-]*(?: tháng \d+ năm \d+)?)?")
_BETWEEN_SENTENCES = re.compile(r"(?<=[.;?])(\s+)")

Fragment = tuple[str, str]


def highlight_answer(answer: str) -> list[list[Fragment]]:
    """Return each paragraph in fragments, with `CONCRETE`, `VAGUE` or no mark."""
    lines = filter(str.strip, unicodedata.normalize("NFC", answer).splitlines())
    return [
        [
            fragment
            for value in _BETWEEN_SENTENCES.split(line)
            for fragment in _fragments(value)
            if fragment[0]
        ]
        for line in lines
    ]


def _fragments(sentence: str) -> Iterator[Fragment]:
    """Split a sentence into pairs of text and `VAGUE`, `CONCRETE` or "".

    It is concrete if it names a time or reports a deed with a number, and has no evasive phrase.
    """
    at = 0
    for match in _VAGUE.finditer(sentence):
        yield from ((sentence[at : match.start()], ""), (match[0], VAGUE))
        at = match.end()
    uncited = _CITED.sub("", sentence)
    binds = not at and (_TIME.search(uncited) or _DEED.search(uncited))
    yield sentence[at:], CONCRETE if binds else ""


def overall_confirmation(words: Collection[str]) -> str:
    """Sum up the places' replies.

    One "not done" outweighs all else, and a petition is done only when every place says so.
    """
    for word in (Confirmation.NOT_DONE, Confirmation.ASKED):
        if word in words:
            return word
    return Confirmation.DONE if set(words) == {Confirmation.DONE} else ""
