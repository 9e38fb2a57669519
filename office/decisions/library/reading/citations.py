"""Finds the acts that a paragraph cites, by number or, for laws, by name."""

import re
from collections.abc import Iterator
from datetime import date
from itertools import pairwise

from msgspec import Struct
from msgspec.structs import replace

from office.decisions.library.reading.issuers import issuer_at, issuer_of_number
from office.decisions.library.reading.places import PLACES, places_in
from office.decisions.record.resolutions.text.effective_dates import date_at
from office.kit.act_numbers import NUMBER, normalize_number, read_number
from office.sessions.documents.compare.clauses import Place

CONTEXT = 400  # letters on each side of a citation that can belong to it
KINDS = {
    "nghị quyết": "resolution",
    "quyết định": "decision",
    "bộ luật": "law",
    "luật": "law",
    "hiến pháp": "law",
    "nghị định": "decree",
    "thông tư": "circular",
    "pháp lệnh": "other",
    "chỉ thị": "other",
}
_CODES = {
    "NQ": "resolution",
    "QĐ": "decision",
    "QH": "law",
    "NĐ": "decree",
    "TT": "circular",
    "TTLT": "circular",
    "PL": "other",
    "CT": "other",
    "UBTVQH": "other",
}
_NUMBERED = re.compile(
    rf"(?i:\b(?:(?P<kind>{'|'.join(KINDS)})(?: liên tịch)?|(?<![/-])(?:NQ|QĐ)):? )?"
    rf"(?i:số ?:? ?)?(?P<number>{NUMBER})"
)
_MAY_CITE = re.compile(r"/|[Nn][QqĐđD]|[Qq][ĐđDdH]")  # much quicker than `_NUMBERED`
_LAW = re.compile(r"\b(?<![Pp]háp )(?:Bộ [Ll]uật|Luật|Pháp lệnh|Hiến pháp)\b")
_NO_NAME = re.compile(r" (?:này|đó|khác|có|và|hoặc|của|do|về|trên|sư (?!số|năm|ngày))\b")
_AMENDING_LAW = re.compile(r" [Ss]ửa đổi")
_DATED = r" (?:số:? ?)?(?=\d+ ?/)|,? ngày \d| (?:năm )?(?:19|20)\d\d\b|[;.:()“”\"|]|$"
_AMENDING_NAME_END = re.compile(_DATED)
_NAME_END = re.compile(
    rf"{_DATED}|(?:,| và| hoặc) (?:các|những|Luật|Bộ luật|Nghị|Pháp lệnh|Thông tư|Điều \d|khoản"
    r"|pháp luật|quy định|văn bản|theo)"
    r"|,? (?:đã|được|thì|để|là|về|đối với|quy định|hết hiệu|có hiệu|hiện hành|như sau|khi|phải"
    r"|nhưng|trừ|trên địa|theo(?! hợp đồng| phương thức)|sửa đổi)\b"
)
# A date after these words says when something happens to the act, not when it was issued.
_TIMING = r"hiệu lực|bãi bỏ|\b(?-i:từ|đến|hết|sau|trước) (?:ngày|\d)"
_BODY = rf"(?:của|do) (?:(?!về |quy định|ban hành|sửa đổi|{_TIMING})[^.;()/]){{1,90}}?"
_DAY = re.compile(rf"[ ,|]*(?:{_BODY})?(?:ban hành )?(?=ngày:? ?\d|\d+/\d+/)", re.IGNORECASE)
_YEAR = re.compile(r" (?:năm )?((?:19|20)\d\d)\b")
_ISSUER = re.compile(r"(?:[\d ,/.-]|ngày|tháng|năm){0,40}của ", re.IGNORECASE)
_PLACES_END = re.compile(
    r",? (?:(?:của|tại|trong) )?(?:(?:bản )?quy (?:định|chế)[^.;]{0,250}kèm theo )?", re.IGNORECASE
)


class Citation(Struct, frozen=True):
    """A mention of an act in a paragraph.

    `start` and `end` enclose the kind with the number or name, as a link would.
    """

    start: int
    end: int
    kind: str
    number: str = ""
    year: int | None = None
    day: date | None = None
    issuer: str = ""  # empty for "của HĐND tỉnh", which means the citing act's own province
    name: str = ""  # of a law: "Luật Đất đai"
    places: list[Place] = []

    @property
    def label(self) -> str:
        return self.number or self.name


def find_citations(paragraph: str) -> list[Citation]:
    """Return the cited acts in order. Reports, submissions and letters are no acts."""
    citations: list[Citation] = []
    for citation in sorted([*_numbered(paragraph), *_named(paragraph)], key=lambda c: c.start):
        last = citations[-1] if citations else None
        if last and last.name and not last.number and _numbers_law(paragraph, last, citation):
            citations[-1] = replace(last, end=citation.end, number=citation.number)
        elif not last or citation.start >= last.end:
            citations.append(citation)
    return [
        _with_details(paragraph, citation, before.end)
        for before, citation in pairwise([Citation(0, 0, ""), *citations])
    ]


def kind_of_number(number: str) -> str:
    """Return the kind of act that a number's code stands for, or "" if it is unknown."""
    code = re.search(r"[A-ZĐ]{2,}r?", number)
    return _CODES.get(code[0], "") if code else ""


def year_of_number(number: str) -> int | None:
    parts = read_number(number)
    return int(parts.year) if parts and parts.year else None


def _numbers_law(paragraph: str, law: Citation, citation: Citation) -> bool:
    """Return whether a citation is only the number of the law that is named just before it."""
    adjacent = citation.start <= law.end + 2  # they overlap in "… pháp luật số 64/2025/QH15"
    return adjacent and "QH" in citation.number and not paragraph[citation.start].isupper()


def _numbered(paragraph: str) -> Iterator[Citation]:
    for match in _NUMBERED.finditer(paragraph) if _MAY_CITE.search(paragraph) else ():
        number = normalize_number(match["number"])
        kind = KINDS.get((match["kind"] or "").lower()) or kind_of_number(number)
        if number and kind:
            yield Citation(match.start(), match.end(), kind, number)


def _named(paragraph: str) -> Iterator[Citation]:
    for match in _LAW.finditer(paragraph):
        rest = paragraph[match.end() : match.end() + CONTEXT]
        name = (_AMENDING_NAME_END if _AMENDING_LAW.match(rest) else _NAME_END).split(rest, 1)[0]
        if match[0] == "Hiến pháp":
            name = ""
        elif not name.startswith(" ") or _NO_NAME.match(rest):
            continue
        name = match[0] + name.rstrip(", ")
        yield Citation(match.start(), match.start() + len(name), KINDS[match[0].lower()], name=name)


def _with_details(paragraph: str, citation: Citation, earliest: int) -> Citation:
    """Add the year, day and issuer that follow a citation, and the places before it.

    Places are sought only from the position `earliest`.
    """
    before = paragraph[max(earliest, citation.start - CONTEXT) : citation.start]
    after = paragraph[citation.end : citation.end + CONTEXT]
    dated, year, issued = _DAY.match(after), _YEAR.match(after), _ISSUER.match(after)
    day = date_at(after, dated.end()) if dated else None
    issuer = issuer_of_number(citation.number) or (
        issuer_at(after[issued.end() :]) if issued else ""
    )
    runs = (run[0] for run in PLACES.finditer(before) if _PLACES_END.fullmatch(before, run.end()))
    return replace(
        citation,
        year=year_of_number(citation.number)
        or (day.year if day else int(year[1]) if year else None),
        day=day,
        issuer="Quốc hội" if citation.kind == "law" else issuer,
        places=places_in(next(runs, "")),
    )
