"""Reads kind, issuer, number, date and title from the paragraphs above an act's bases.

The intake's reader goes by where words stand on a page, which text and Word files do not say.
This one goes by their order and wording.
"""

import re
from collections.abc import Sequence
from datetime import date
from itertools import islice, takewhile
from typing import NamedTuple

from office.decisions.library.reading.citations import KINDS
from office.decisions.library.reading.issuers import issuer_at, local_code
from office.decisions.record.resolutions.text.effective_dates import date_at
from office.kit.act_numbers import NUMBER, normalize_number, read_number
from office.kit.tabular.words import normalize_text
from office.sessions.documents.compare.breaks import DRAFT_LABEL
from office.sessions.documents.intake.guessing.heading import DAY, HEAD_LINES, LONGEST_TITLE
from office.sessions.documents.intake.guessing.vocabulary import body_name

# These patterns match text without marks, which recognition often gets wrong.
_KINDS = {normalize_text(words): words for words in KINDS}
_OTHER_KINDS = "to trinh|bao cao|ke hoach|thong bao|bien ban|quy dinh$|quy che$"
_KIND = re.compile(rf"(du thao )?({'|'.join(_KINDS)}|{_OTHER_KINDS})(?: lien tich)?\b")
_BODY = re.compile(r"can cu|dieu \d+\b|quyet nghi$|chuong (?:i|1)\b|kinh gui|loi noi dau")
_PREAMBLE = re.compile(r"Xét |Sau khi |Theo đề nghị |Trên cơ sở |Thực hiện .*[;,]$|[I1]\. ")
_OWN_NUMBER = re.compile(rf"(?:^|\b(?i:s[ốôoóổố06](?: hiệu)?) ?[:.]? ?)({NUMBER})")
_CITING = re.compile(r"kèm theo|v/v|\w (?:nghị quyết|quyết định|nghị định|thông tư) số(?!:)", re.I)
_BLANK_NUMBER = re.compile(r"\bSố ?:?[ .…_]*/")
_MOTTO = re.compile(r"C.NG H.. X. H.I CH. NGH.A VI.T NAM|(?i:.{3} l.p\W+t. do\W+h.nh ph.c)")
_AUTHORITY = re.compile(
    r"(?:THƯỜNG TRỰC |CHỦ TỊCH )?(?:H.I [ĐD].NG|.. BAN) NH.N D.N|HĐND |THỦ TƯỚNG|BỘ TRƯỞNG"
    r"|(?:.. BAN THƯỜNG VỤ )?QUỐC HỘI|CHÍNH PHỦ$"
)
_SESSION = re.compile(
    r" (?<!CỦA )(?<!BIỂU )(?=HỘI ĐỒNG NHÂN DÂN (?:(?!HỘI ĐỒNG).){5,70}KỲ HỌP.{0,60}$)"
)


class ActHeading(NamedTuple):
    kind: str
    issuer: str
    number: str
    day: date | None
    title: str  # as it is printed
    draft: bool
    unfilled: bool  # number and date are blank, as in a draft or under the stamps of a signed PDF


def read_act_heading(paragraphs: Sequence[str]) -> ActHeading:
    cells = (cell.strip() for text in paragraphs[:HEAD_LINES] for cell in text[:2000].split("|"))
    lines = list(takewhile(_is_heading, islice(filter(None, cells), 2 * HEAD_LINES)))
    at = next((at for at, line in enumerate(lines) if _names_kind(line)), len(lines))
    letterhead, (word, below) = lines[:at], _split_kind(lines[at:])
    # A reprint has no letterhead: "NGHỊ QUYẾT số 12/2017/NQ-HĐND ngày …".
    # The lines that can give the act's own number and date, not those of a cited act.
    own_lines = [*letterhead, *(line[:70] for line in below[:1] if _OWN_NUMBER.match(line))]
    own_lines += [line for line in below if line.startswith("Số:")]
    own_lines = [line for line in own_lines if not _CITING.search(line)]
    number = next(filter(None, map(_OWN_NUMBER.search, own_lines)), None)
    title, authority = _title(below)
    if KINDS.get(word) == "law" or word == "pháp lệnh":
        title = f"{word.upper() if title.isupper() else word.capitalize()} {title}".strip()
    draft = any(DRAFT_LABEL.fullmatch(line) or line.startswith("DỰ THẢO") for line in lines)
    kind = KINDS.get(word, "other") if word else ""
    issuer = issuer_at(authority) or _letterhead_issuer(letterhead)
    return ActHeading(
        kind,
        issuer,
        normalize_number(number[1]) if number else _completed(own_lines, local_code(kind, issuer)),
        _day(own_lines),
        title,
        draft,
        not _day(own_lines) and any(map(_BLANK_NUMBER.search, letterhead)),
    )


def _completed(lines: Sequence[str], code: str) -> str:
    """Return the whole number of an act whose heading says only `Số: 17/2021`."""
    numbers = (read_number(line) for line in lines if line.lower().startswith("số"))
    short = next((number for number in numbers if number and number.year), None)
    return str(short._replace(code=code)) if code and short and not short.code else ""


def _is_heading(line: str) -> bool:
    """Return whether a line can still be part of the heading, not of the preamble or body."""
    return not (_BODY.match(normalize_text(line[:30])) or _PREAMBLE.match(line))


def _names_kind(line: str) -> bool:
    """Return whether a line begins with the kind of paper, such as "NGHỊ QUYẾT"."""
    return bool(_KIND.match(normalize_text(line[:40]))) and "số:" not in line[:16]


def _split_kind(lines: Sequence[str]) -> tuple[str, list[str]]:
    """Split lines into the kind of paper that they begin with, and the lines after it."""
    if not lines or not (match := _KIND.match(normalize_text(lines[0]))):
        return "", []
    rest = " ".join(lines[0].split()[len(match[0].split()) :])
    below = (part for line in (rest, *lines[1:]) for part in _SESSION.split(line))
    return _KINDS.get(match[2], match[2]), [x for x in below if x and not DRAFT_LABEL.fullmatch(x)]


def _title(lines: Sequence[str]) -> tuple[str, str]:
    """Return the title, and the words below it that name the authority."""
    starts = [at for at, line in enumerate(lines) if _AUTHORITY.match(line)]
    end = starts[-1] if starts and not lines[starts[-1] - 1].endswith("CỦA") else len(lines)
    title = ""
    for line in lines[:end]:
        if title.endswith(".") or (title and line.endswith((".", ";", ":")) and not line.isupper()):
            break
        title = f"{title} {line}".strip()
    if number := _OWN_NUMBER.match(title):
        title = re.sub(r"(?i)^ ngày(?:[\d /-]|tháng|năm)+", "", title[number.end() :])
    title = re.sub(r"^V/[Vv]:?", "VỀ VIỆC" if title[3:].isupper() else "Về việc", title)
    return title.strip("_-–—.: ")[:LONGEST_TITLE], " ".join(lines[end:])


def _letterhead_issuer(letterhead: Sequence[str]) -> str:
    """Return the issuer that the letterhead names, or "".

    The motto stands beside the issuer, so a scan has it between the issuer's two lines.
    """
    text = _MOTTO.sub("", "\n".join(letterhead))
    lines = [line for line in map(str.strip, re.split(r"\n|\bS[ốo]\b", text)) if line.isupper()]
    for at, line in enumerate(lines):
        if issuer := issuer_at(" ".join(" ".join(lines[at : at + 3]).split())):
            return issuer
        if line.startswith("BỘ "):
            return body_name(line.strip("-_ "))
    return ""


def _day(lines: Sequence[str]) -> date | None:
    match = DAY.search(normalize_text(" ".join(lines)))
    return date_at("/".join(match.groups())) if match else None
