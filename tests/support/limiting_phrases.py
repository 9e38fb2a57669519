"""Phrases that limit what a sentence or a cell says, to be put into ones that are understood."""

import re

PHRASES = (
    "trên địa bàn xã Vinh Phong",
    "tại các xã miền núi",
    "trong 06 tháng",
    "trong thời gian có dịch",
    "đến hết quý II",
    "cho đến khi có quy định mới",
    "kể từ khi được cấp vốn",
    "sau khi nghiệm thu",
    "nếu được Trung ương chấp thuận",
    "khi có hướng dẫn",
    "đối với hộ nghèo",
    "riêng với doanh nghiệp",
    "trừ phần kinh phí",
    "ngoại trừ hai xã",
    "một phần",
    "2/5 xã",
    "giai đoạn 1",
    "về cơ bản",
    "tạm thời",
    "dự kiến",
    "chưa",
    "không",
)


def with_limit(text, dice):
    """Return a text with a random phrase between two of its words, or at either end.

    A quoted title counts as one part, so nothing is put inside it.
    """
    parts = re.findall(r"(?:“[^”]*”|\"[^\"]*\"|\S)+", text.rstrip(" .;"))
    parts.insert(dice.randint(0, len(parts)), dice.choice(PHRASES))
    return " ".join(parts) + text[len(text.rstrip(" .;")) :]
