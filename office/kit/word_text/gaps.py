"""Placeholders for what could not be converted to text, such as a picture. Each marks a gap.

They are stored with an official text, so they are always in Vietnamese.
"""

import re

_NOTE = "[{}: xem trong tệp gốc]".format
PICTURE = _NOTE("Hình ảnh")
EQUATION = _NOTE("Công thức")
SYMBOL = _NOTE("Ký hiệu")
FOOTNOTE = _NOTE("Chú thích")
TEXT_BOX = _NOTE("Khung chữ")
FIELD = _NOTE("Nội dung tự động")
OBJECT = _NOTE("Đối tượng nhúng")
# A PDF gives a private or a replacement character for a sign that it does not name.
GAP = re.compile(r"\[[\w ]{1,20}: xem trong tệp gốc\]|[\ue000-\uf8ff\ufffd]+")
_CONTEXT_WORDS = 6


def gaps_in(text: str) -> list[str]:
    """Return each gap with the words before it, by which a reader finds its place."""
    return [
        " ".join([*text[: gap.start()].rsplit(None, _CONTEXT_WORDS)[-_CONTEXT_WORDS:], gap[0]])
        for gap in GAP.finditer(text)
    ]
