"""Rows that head a part of a table, such as "II. Lĩnh vực y tế", and what they say of that part.

A heading sets one field of the rows below it, such as their place, agency ("body") or policy area
("field"). Its marker is its numbering, such as "II." or "a)".
"""

import re
from typing import NamedTuple

from office.casework.petitions.importing.rules import level_of
from office.kit.imports.surroundings import line_of, rank_of
from office.kit.tabular.rows import Row
from office.kit.tabular.states import read_state
from office.kit.tabular.words import first_matching_key, search_words, split_marker, unbracketed
from office.kit.text import capfirst

LONGEST = 120
_LEAD = re.compile(
    r"^(?:(?:nhóm|các|những|ý kiến|kiến nghị|nội dung|vấn đề|và|của|cử tri|thuộc|về|đối với|gửi)"
    r"[\s,]+)*",
    re.I,
)
_FIELD = re.compile(r"^(?:các )?(?:lĩnh vực|linh vuc)\b(?! khác$)[\s:]*", re.I)
_PLACE = re.compile(r"^(xã|phường|thị trấn|đặc khu)\b", re.I)
_KINDS = {
    "field": "^lĩnh vực|^xã hội",
    "body": "^((thẩm quyền|trách nhiệm) (giải quyết |trả lời )?(của )?)?"
    "(sở|công an|công ty|ngân hàng|bảo hiểm xã hội|ban quản lý|bộ(?! ngành| máy))",
    "level": "thẩm quyền|^(cấp|trung ương|bộ ngành|chính phủ|ubnd|ủy ban nhân dân|hđnd)",
    "place": "^(xã|phường|thị trấn|đặc khu)",
    "district": "^(huyện|thị xã|quận|thành phố)",
    "": "^(tổ(?! chức)|đơn vị bầu cử|phần|phụ lục|biểu|bảng|danh (mục|sách)|tổng hợp)|kỳ họp"
    "|^(chung|cụ thể)$",
}
_NAMED = re.compile(r"^(?:thẩm quyền|trách nhiệm) (?:giải quyết |trả lời )?(?:của )?", re.I)
ASKING = "đề nghị|phản ánh|mong|xem xét|yêu cầu"


class Heading(NamedTuple):
    rank: int  # of its marker: "II." ends all that "I." began
    field: str
    value: str


class Sections:
    """The headings that hold at some point of a sheet."""

    def __init__(self) -> None:
        self._open: list[Heading] = []

    def begin(self, line: str, *, sure: bool = True) -> None:
        """Open a section, and close those that it ends.

        A line that is not `sure` to be a heading counts only if it names its kind.
        """
        heading = heading_of(line)
        if len(line) > LONGEST or not (sure or (heading.field and _kind(line))):
            return
        for at, entry in enumerate(self._open):
            # A heading that sets the same field, or has the same rank, ends that section and all
            # within it.
            if (entry.field and entry.field == heading.field) or 0 <= entry.rank == heading.rank:
                del self._open[at:]
                break
        self._open.append(heading)

    def fill(self, row: Row) -> None:
        for heading in self._open:
            if heading.field:
                row.fill(heading.field, heading.value)


def is_heading(row: Row) -> bool:
    """Return whether a row is a heading.

    A petition may also fill a row alone, but it asks for something or is long.
    """
    texts = [text for text in row.texts if not text.isdecimal()]  # a heading may count its rows
    if len(texts) != 1 or row.corrected or row.wanted:
        return False
    if not (row.across or row.key) and (row.numbered or row.fields["text"].merged):
        return False  # a petition whose text is missing, or stands above
    line = line_of(row)
    if len(line) > LONGEST or search_words(ASKING, line):
        return False
    marked = 0 <= rank_of(line) < 2 or line.isupper() or line.endswith(":")
    return marked or row.across or _kind(line) in ("field", "level") or _is_name(line)


def heading_of(line: str) -> Heading:
    """Read a heading: its rank, the field that it sets, and the value."""
    text, kind = _heading_text(line), _kind(line)
    named = text.title() if text.isupper() else text
    values = {
        "field": _sentence(_FIELD.sub("", text)),
        "body": _NAMED.sub("", named).replace(" Và ", " và "),
        "level": level_of(text),
        "place": _PLACE.sub(lambda match: match[0].lower(), named),
        "district": named,
    }
    is_state = read_state(text, is_heading=True).plain_words
    field = kind if kind is not None else "" if is_state else "field"
    return Heading(rank_of(line), field, values.get(field, ""))


def _heading_text(line: str) -> str:
    """Strip a heading of its marker, its count and its stock opening words."""
    bare = re.sub(
        r"[:–-]\s*\d+\s*(ý kiến|kiến nghị)[\w ,]*$", "", split_marker(line)[1], flags=re.I
    )
    return _LEAD.sub("", f"{unbracketed(bare).strip(' .:')} ").strip()


def _kind(line: str) -> str | None:
    """Return the field that a heading sets, "" if it sets none, or None if that is unknown."""
    return first_matching_key(_KINDS, text) if (text := _heading_text(line)) else ""


def _is_name(line: str) -> bool:
    """Return whether a line is only a name: "Xã Ưu Lộc", not "Xã Ưu Lộc thiếu nước sạch"."""
    words = _heading_text(line).split()
    capitals = all(word[0].isupper() for word in words[2:])
    return _kind(line) in ("place", "district", "body") and capitals


def _sentence(text: str) -> str:
    return text.capitalize() if text.isupper() else capfirst(text)
