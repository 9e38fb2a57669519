"""Asks the clerk about each line of a programme that is left out but may be an item.

Until the clerk answers, such a line stays out.
"""

import re
from collections.abc import Iterable

from office.kit.tabular.blocks import Block
from office.kit.tabular.findings import choices
from office.kit.tabular.review import KEEP, SKIP
from office.kit.tabular.rows import Cell, Row
from office.kit.tabular.words import canonical_words, search_words, split_marker, unbracketed
from office.sessions.session.reading.headings import WORDINGS, guess_item_kind

TITLE = re.compile(
    r"(?i)\s*((dự kiến |dự thảo )?(nội dung,? )?chương trình( (chi tiết|làm việc|điều hành))?"
    r"( (của )?(kỳ họp|phiên họp)|\W*$)|(\(|(địa điểm|thời gian|chủ tọa|chủ trì|thành phần|số) ?:)"
    r"|kh(óa|oá) [IVXL\d]+\b|nhiệm kỳ \d"
    r"|kỳ họp (lần |thứ|số|\d|chuyên đề|thường lệ|bất thường|đột xuất|giữa|cuối|hđnd|hội đồng))"
)
_WHEN = (
    r"ngày|buổi|sáng|chiều|tối|thứ|nhất|hai|ba|tư|năm|sáu|bảy|chủ nhật|phiên|họp|thời gian|cả|từ"
    r"|đến|tháng|giờ|phút|làm việc|bắt đầu|lúc|và|hồi|tiếp tục|toàn thể|tại hội trường|\w*\d\w*"
)
_FOOTERS = ("signature", "remark", "letterhead", "total")


def is_wanted(row: Row) -> bool:
    if row.wanted or any(id in row.findings.questions for id in (row.id, f"{row.id}.heading")):
        return False  # the clerk has said so, or is being asked already
    return row.put_question("stray", "title", choices(SKIP, KEEP)) == KEEP


def ask_around(block: Block, *, is_first: bool) -> None:
    """Ask about business that is named below a table's footer, or above a sheet's first table."""
    for row in block.rows:
        if row.why in _FOOTERS and guess_item_kind(" ".join(row.texts)) and is_wanted(row):
            row.why, row.answer = "", KEEP
    if not (is_first and block.rows):
        return
    added, findings = [], block.rows[0].findings
    for at, line in enumerate(block.caption):
        is_title = TITLE.match(line) or line.isupper() or search_words(f"^(?:{_WHEN}|phần)", line)
        if not is_title and not search_words(WORDINGS.aside, line) and guess_item_kind(line):
            cells = {"title": Cell(line)}
            row = Row(f"{block.id}-{at}", block.table, block.sheet.name, block.top, cells, findings)
            row.texts = [line]
            if row.wanted or is_wanted(row):
                row.answer = KEEP
            row.leave_out("heading")
            added.append(row)
    block.rows[:0] = added


def may_be_item(row: Row, reason: str, headed: Iterable[Row]) -> bool:
    """Return whether a row that would be left out says more than a heading of `headed` would."""
    marker, text = split_marker(unbracketed(row.key or " ".join(row.texts)))
    kind = guess_item_kind(text)
    if kind and any(guess_item_kind(other.key) == kind for other in headed):
        return reason == "heading" and _is_sentence(row, marker, text)
    if reason == "day":
        rest = re.sub(rf"\b(?:{_WHEN})\b", "", canonical_words(text))
        is_place = search_words(f"{WORDINGS.aside}|^tại", rest) or rest.isascii()
        return bool(kind or (len(rest.split()) > 2 and not is_place))
    return reason == "heading" and _is_sentence(row, marker, text)


def _is_sentence(row: Row, marker: str, text: str) -> bool:
    is_marked = marker or (row.key and row.has("order")) or text.isupper() or text.endswith(":")
    is_note = TITLE.match(text) or search_words(f"^(phần|phiên)|{WORDINGS.aside}", text)
    return any(map(str.isalpha, text)) and not (is_marked or is_note)
