"""Finds and masks a reporter's name and numbers in their own words."""

import re

from office.text.privacy.names import LONGEST_NAME, name_spans
from office.text.privacy.redaction import MASK, Writer, mask_writer
from office.text.privacy.vocabulary import MARK, clauses

# A telephone or identity number. A sum has its unit or its thousands marked, and no leading zero.
NUMBER = re.compile(
    r"(?<!\d)(?<!\d[.,/])(?:(?:\((?=[+\d]{2,5}\)))?"
    r"(?:0|\+?84[ .)-]*)\d(?:[ .)-]{0,2}\d){7,10}|\d{9}|\d{12})"
    r"(?![\d/]| ?(?:đồng|đ|vn[dđ])\b)",
    re.IGNORECASE,
)
_SELF = re.compile(r"(?i)\b(?:t[ôo]i|em|ch[áa]u|t[êe]n)(?: t[êe]n| t[ôo]i)? (?:l[àa]|t[êe]n):? ")
_NAME_WORD = re.compile(rf"(?:{MARK})?(\w+)")
_TITLE = r"(?:(?:ông|bà|anh|chị|cụ|cô|chú|bác|cử tri|công dân) )"
_OPENING = re.compile(rf"(?im)^\W*{_TITLE}*")
_WRITTEN_BY = re.compile(
    r"(?i)\b(?:(?:đơn|tố cáo|khiếu nại|phản ánh|kiến nghị|trình bày) của|theo lời"
    rf"|(?:người (?:báo|gửi|viết|tố cáo|phản ánh)(?: đơn)?|họ(?: và)? tên)(?::| là)) {_TITLE}*"
)
_COMPLAINS = re.compile(
    r"(?i)((?:,? (?:ở|trú|ngụ|thường trú|sinh năm|sđt|đt)\b|,| \()[^.;\n]{0,120}?)?,? "
    r"(?<!bị )(?:đến |gọi điện |có đơn |gửi đơn )?"
    r"(?:tố cáo|tố giác|khiếu nại|phản ánh|kiến nghị|trình bày|báo rằng|báo tin)\b"
)
_LIVES = re.compile(r"(?i),? \(?(?:ở|(?:thường )?trú|ngụ)(?: tại)? ([^.;()\n]{3,100})")


def numbers_in(words: str) -> list[str]:
    return NUMBER.findall(words)


def extract_reporter_name(words: str) -> str:
    """Return the name in `Tôi là Lê Thị Hoa, ở thôn Đông`."""
    return next(filter(None, (name_at(words, match.end()) for match in _SELF.finditer(words))), "")


def writer_in(words: str) -> Writer:
    """Return the name and address of whoever a complaint says it is from, in any person.

    A clerk writes `Bà Lê Thị Hoa ở thôn Đông tố cáo…`, or `Đơn của bà Lê Thị Hoa`.
    """
    if name := extract_reporter_name(words):
        return Writer(name=name)
    for opening in _OPENING.finditer(words):
        name = name_at(words, opening.end())
        is_person = name and (opening[0].strip()[-1:].isalpha() or _is_full_name(name))
        if is_person and (said := _COMPLAINS.match(words, opening.end() + len(name))):
            lives = _LIVES.match(said[1] or "")
            return Writer(name=name, address=lives[1].strip(", ") if lives else "")
    names = (name_at(words, match.end()) for match in _WRITTEN_BY.finditer(words))
    return Writer(name=next((name for name in names if _is_full_name(name)), ""))


def _is_full_name(words: str) -> bool:
    return any(start == 0 for clause in clauses(words) for start, _ in name_spans(clause))


def mask_personal_data(words: str, name: str = "", phone: str = "") -> str:
    """Take out numbers, e-mail addresses and the reporter's name, given or told in the words."""
    return NUMBER.sub(MASK, mask_reporter(words, name, phone))


def mask_reporter(words: str, name: str = "", phone: str = "") -> str:
    """Take out e-mail addresses, and the reporter's own name and number."""
    writer = Writer(name=name, phone=phone, representatives=extract_reporter_name(words))
    return mask_writer(writer, words)


def name_at(words: str, start: int) -> str:
    end = start
    for _ in range(LONGEST_NAME):
        word = _NAME_WORD.match(words, end + (end > start))
        if not word or not (word[1].istitle() or (word[0] != word[1] and word[0][0].isupper())):
            break
        end = word.end()
        if words[end : end + 1] != " ":
            break
    return words[start:end]
