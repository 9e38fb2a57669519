"""Reads a letter's class, state and writer as offices write them."""

import re

from office.kit.tables.words import search_words
from office.letters.rules import Kind, State

DENOUNCING = "tố cáo|tố giác|denunciation"
KINDS = {
    Kind.DENUNCIATION: f"{DENOUNCING}|tc|đtc|kntc",
    Kind.COMPLAINT: "khiếu nại|khiếu kiện|kntc|kn(?! pa| phản)|complaint",
    Kind.FEEDBACK: "kiến nghị|phản ánh|phản ảnh|đề nghị|knpa|kn pa|pakn|pa|feedback",
    Kind.MIXED: "nhiều nội dung|hỗn hợp|mixed",
}
_TO_WRITER = "(cho |đến |tới )?(công dân|người (gửi|viết|khiếu nại|tố cáo)|đương sự)"
_NOT_YET = "(chưa|chờ|đợi|đang|không|sẽ)( \\w+){0,3}"
# The first that fits counts.
_STATES = (
    (State.RECEIVED, "chưa (được )?chuyển|chờ chuyển|^(chưa|chờ) (xử lý|phân loại)$"),
    (State.ANSWERED, f"{_NOT_YET} (báo|trả lời|đánh giá) {_TO_WRITER}"),
    (
        State.MONITORING,
        f"{_NOT_YET} (trả lời|kết quả|giải quyết|phản hồi|xong|hoàn thành|kết thúc)",
    ),
    (State.TOLD, f"đã (thông báo|báo|trả lời) (kết quả )?{_TO_WRITER}"),
    (State.CLOSED, "kết thúc|^(đã )?(lưu|hướng dẫn|trả (lại )?đơn|rút đơn|hoàn thành|xong)|đã rút"),
    (State.ANSWERED, "(đã|có) (có |được |nhận )?(văn bản )?(trả lời|kết quả|giải quyết)"),
    (State.MONITORING, "chuyển|đôn đốc|theo dõi|quá hạn|thụ lý|xác minh"),
    (State.RECEIVED, "mới|tiếp nhận|đã nhận|đang (nghiên cứu|xem xét|xử lý|phân loại)"),
)
_ADDRESS_BEGINS = re.compile(
    r"\s*(?:[\n,;(]|\s[-–]\s)\s*(?:(?:địa chỉ|đ/c|đc|(?:thường )?trú tại|ngụ tại)\b:?\s*)?"
    r"|\s+(?:địa chỉ|(?:thường )?trú tại|ngụ tại)\b:?\s*",
    re.I,
)


def kind_in(words: str) -> str:
    """Return the class that some words name, or "". Several make a mixed letter."""
    if search_words("không|chưa|hay|hoặc", words) or "?" in words:
        return ""
    kinds = [kind for kind, pattern in KINDS.items() if search_words(pattern, words)]
    return Kind.MIXED if kinds[1:] else "".join(kinds)


def state_in(words: str) -> str:
    """Return the state that some words name, or ""."""
    return next((state for state, pattern in _STATES if search_words(pattern, words)), "")


def split_writer(cell: str) -> tuple[str, str]:
    """Return the name and the address that share a cell."""
    name, *rest = _ADDRESS_BEGINS.split(cell, maxsplit=1)
    address = " ".join("".join(rest).split())
    return name, address if "(" in address else address.removesuffix(")")
