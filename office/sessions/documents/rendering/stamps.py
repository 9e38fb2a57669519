"""Tells a secrecy stamp from words about secrets: it is in capitals and stands by itself.

A stamp gives one of three levels of state secret: "MẬT", "TỐI MẬT" or "TUYỆT MẬT".
"""

import re
import unicodedata

from office.sessions.documents.rendering.layout import Box, Line, join_boxes

_TYPED = re.compile("(TUYỆT|TỐI)?MẬT")
# OCR confuses accents. "MẶT" and "MẤT" are everyday words, so they count only in a frame.
_RECOGNISED = re.compile("(TUY[ỆÊEẸỀẾỂ]T|T[ỐÔOÓỒỔỎỚ][IL1l])M[ẬÂAẠẶẤÁẮ]T|M[ẬÂẠ]T")
_FRAMED = re.compile(
    "[I1l]?(TUYET|TO[IL1l])?MAT[I1l]?"
)  # a rest of the frame may pass for a letter
_DECLARED = re.compile(r"độ mật ?: ?(tuyệt |tối )?mật\.?", re.IGNORECASE)
# Words of which "mật" is one half, where a heading or a cell breaks between the two.
_BEFORE = re.compile(r"\b(BÍ|BẢO|ĐỘ|CƠ|THÂN|GIẢI|TÚI|SỎI|MÍA)$")
_AFTER = re.compile(r"(ĐỘ|KHẨU|MÃ|ONG|THIẾT|MÍA)\b")
_CELL_GAP = re.compile(r"[\t|]| {4}")
_WATERMARK_GAP = re.compile(r"[\n\r\u2013\u2014/-]")
_WATERMARK_LEAD = re.compile(r"^\s*(TÀI LIỆU|VĂN BẢN)\s")
# What stands around a stamp at the head of an official paper.
_HEAD = re.compile(
    r"(?i)(số|bản số|v/v|(hỏa|hoả|thượng)? ?(tốc|khẩn)|dự thảo|ubnd|hđnd|[ủu][yỷ] ban|hội đồng|tỉnh"
    r"|thành phố|xã|phường|sở|ban|văn phòng|báo cáo|tờ trình|nghị quyết|quyết định|kế hoạch"
    r"|thông báo|biên bản|kết luận|công văn|phụ lục)\b"
)
HEAD_LINES = 10
LEVELS = 3


def has_stamp(lines: list[Line], recognised: bool = False) -> bool:
    """Return whether a line of a page, typed or `recognised` by OCR, marks it as secret."""
    boxes = [join_boxes(line) for line in lines]
    if any(_DECLARED.fullmatch(box.text) for box in boxes):
        return True
    levels = {len(_bare(box.text)) for box in _marks(boxes, recognised)}
    return 0 < len(levels) < LEVELS  # all levels on one page head the columns of a table


def is_doubtful(lines: list[Line], recognised: bool = False) -> bool:
    """Return whether the stamp that `has_stamp` found may be the word for honey, or a name.

    That is a bare "MẬT" among the entries of a list or table, or far below the page's head.
    """
    boxes = [join_boxes(line) for line in lines]
    return not any(_DECLARED.fullmatch(box.text) for box in boxes) and all(
        len(_bare(mark.text)) == len("MẬT") and _is_in_the_text(mark, boxes)
        for mark in _marks(boxes, recognised)
    )


def _marks(boxes: list[Box], recognised: bool) -> list[Box]:
    stamp = _RECOGNISED if recognised else _TYPED
    marks = (box for box in boxes if stamp.fullmatch(_bare(box.text)))
    return [box for box in marks if not _is_half_a_word(box, boxes)]


def _is_in_the_text(mark: Box, boxes: list[Box]) -> bool:
    if sum(box.bottom < mark.top for box in boxes) > HEAD_LINES:
        return True
    others = (box for box in boxes if box != mark and any(map(str.isalnum, box.text)))
    entries = (box for box in others if len(box.text.split()) <= 4 and not _HEAD.match(box.text))
    return any(
        box.is_level_with(mark)
        or (abs(box.middle - mark.middle) < 4 * mark.height and _in_one_column(box, mark))
        for box in entries
    )


def _in_one_column(box: Box, other: Box) -> bool:
    return box.left < other.right and other.left < box.right


def has_stamp_in_text(lines: list[str]) -> bool:
    """Return whether plain text has a secrecy stamp, with its lines and cells read one below the
    other.
    """
    cells = _cells(lines)
    return any(
        _has_stamp_in_column([cell]) and _has_stamp_in_column(cells[max(index - 2, 0) : index + 3])
        for index, cell in enumerate(cells)
        if "ậ" in cell.lower()
    )


def has_sure_stamp_in_text(lines: list[str]) -> bool:
    """Return whether plain text has a secrecy stamp that cannot be an ordinary word."""
    return has_stamp_in_text(lines) and not is_doubtful(_as_column(_cells(lines)))


def is_secret_watermark(text: str) -> bool:
    """Return whether a watermark is a stamp. It may be in small letters, or lack all accents."""
    capitals = unicodedata.normalize("NFC", text).upper()
    if capitals.isascii():
        return is_framed_stamp(capitals)
    return has_stamp_in_text(_WATERMARK_GAP.split(_WATERMARK_LEAD.sub("", capitals)))


def is_framed_stamp(text: str) -> bool:
    letters = unicodedata.normalize("NFD", _bare(text)).encode("ascii", "ignore").decode()
    return bool(_FRAMED.fullmatch(letters))


def _cells(lines: list[str]) -> list[str]:
    parts = (part.strip() for line in lines for part in _CELL_GAP.split(line))
    return [unicodedata.normalize("NFC", part) for part in parts if part]


def _has_stamp_in_column(lines: list[str]) -> bool:
    return has_stamp(_as_column(lines))


def _as_column(lines: list[str]) -> list[Line]:
    return [[Box(line, 0, top, 1, top + 1)] for top, line in enumerate(lines)]


def _bare(text: str) -> str:
    """Remove spaces and what frames a stamp, but keep what ends a sentence."""
    return re.sub(r"[^\w.,;?]|_", "", text)


def _is_half_a_word(box: Box, boxes: list[Box]) -> bool:
    """Return whether "MẬT" forms an ordinary word with the line above or below, as "BÍ
    MẬT" does.
    """
    before = any(other.is_just_above(box) and _BEFORE.search(other.text) for other in boxes)
    return before or any(box.is_just_above(other) and _AFTER.match(other.text) for other in boxes)
