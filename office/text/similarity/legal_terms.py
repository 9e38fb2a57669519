"""Gives the terms that legal texts use for everyday words. The list was written by a model."""

import re

from hub.meeting.sitting.names import fold
from office.text.similarity.spelling import lacks_diacritics

# Only words for the same thing. What merely belongs to a topic is in `topics.txt`.
_TERMS = {
    "xe máy": ("xe mô tô", "xe gắn máy"),
    "xe hơi": ("xe ô tô",),
    "xe xăng|máy xăng|tô xăng|chạy xăng|chạy dầu|xe dầu|máy dầu": ("nhiên liệu hóa thạch",),
    "đi vào|chạy vào|chạy xe|chạy trong": ("lưu thông",),
    "bằng lái": ("giấy phép lái xe",),
    "cà vẹt": ("chứng nhận đăng ký xe",),
    "sổ đỏ|sổ hồng|bìa đỏ": ("chứng nhận quyền sử dụng đất",),
    "đền bù": ("bồi thường",),
    "thổ cư": ("đất ở",),
    "tiền học": ("học phí",),
    "cấp một|cấp 1": ("tiểu học",),
    "cấp hai|cấp 2": ("trung học cơ sở",),
    "cấp ba|cấp 3": ("trung học phổ thông",),
    "người già|cụ già": ("người cao tuổi",),
    "tàn tật": ("khuyết tật",),
    "đám ma|ma chay|chôn cất": ("mai táng",),
    "ly dị": ("ly hôn",),
    "về hưu": ("nghỉ hưu",),
    "đuổi việc": ("sa thải",),
    "viện phí": ("giá dịch vụ khám bệnh",),
}
_WRITTEN = {re.compile(rf"\b(?:{words})\b"): terms for words, terms in _TERMS.items()}
_FOLDED = {
    re.compile(rf"\b(?:{'|'.join(map(fold, words.split('|')))})\b"): terms
    for words, terms in _TERMS.items()
}


def legal_terms_of(text: str) -> list[str]:
    """Return the legal terms for a text's everyday words, typed with diacritics or without."""
    patterns = _FOLDED if lacks_diacritics(text) else _WRITTEN
    lower = text.lower()
    return [term for words, terms in patterns.items() if words.search(lower) for term in terms]
