"""Reads the remark beside an imported row, which may contradict a status of "done"."""

import re

from office.kit.tabular.blocks import Block
from office.kit.tabular.states import WORK_LEFT, read_state
from office.kit.tabular.words import search_words

_HEADING = "^(ghi chú|chú thích|lưu ý|nhận xét|notes?|remarks?|comments?)"
# A remark is free text, so it is searched for reservations rather than read whole.
_RESERVATION = (
    "(?<!sua )chưa(?! có (ý kiến|vướng))|không (đồng ý|đồng tình|dứt điểm|triệt để)"
    "|tiếp tục kiến nghị"
    "|(chờ|thiếu) (bố trí )?(vốn|kinh phí|mặt bằng)|đang chờ|vẫn còn|còn (tồn|vướng|lại|thiếu|\\d+)"
    "|tái diễn|mới (chỉ|xong|làm)|tạm dừng|một số|ngoại trừ|not yet|pending|unfinished"
)
_NO_LONGER = re.compile(r"kh[ôo]ng (còn|con|tái|tai) \w+", re.IGNORECASE)


def read_remarks(block: Block) -> None:
    """Set each row's `remark` from the table's columns of notes, if it has any."""
    columns = [column for column in block.headings if search_words(_HEADING, block.heading(column))]
    if not columns:
        return
    for row in block.rows:
        texts = (block.sheet.covering(row.number, column) for column in columns)
        row.remark = "; ".join(filter(None, texts))


def says_unfinished(remark: str) -> bool:
    remark = _NO_LONGER.sub("", remark)
    reading = read_state(remark)
    return bool(
        reading.is_limited or reading.stages & WORK_LEFT or search_words(_RESERVATION, remark)
    )
