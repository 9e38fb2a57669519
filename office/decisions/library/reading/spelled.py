"""Turns days and delays that are written in words into digits."""

import re

_DIGITS = {"không": 0, "một": 1, "mốt": 1, "giêng": 1, "nhất": 1, "hai": 2, "ba": 3, "bốn": 4}
_DIGITS |= {"tư": 4, "năm": 5, "lăm": 5, "sáu": 6, "bảy": 7, "bẩy": 7, "tám": 8, "chín": 9}
_DIGITS |= {"chạp": 12, "linh": 0, "lẻ": 0}
_POWERS = {"mười": 10, "mươi": 10, "trăm": 100, "nghìn": 1000, "ngàn": 1000}
_WORD = rf"(?:{'|'.join([*_DIGITS, *_POWERS])})\b"
NUMBER = rf"(?:\d{{1,9}}|{_WORD}(?: {_WORD}){{0,8}})"
_NUMBER = f"({NUMBER})"
_DAY = re.compile(rf"ngày (?:m[ồù]ng )?{_NUMBER},? tháng {_NUMBER},? năm {_NUMBER}", re.IGNORECASE)
_DELAY = re.compile(rf"sau {_NUMBER}(?= (?:\(_*\) )?(?:ngày|tháng|năm))", re.IGNORECASE)


def with_digits(text: str) -> str:
    """Rewrite "ngày một tháng tư năm …" and "sau ba mươi ngày"."""
    text = _DAY.sub(
        lambda day: "ngày {} tháng {} năm {}".format(*map(value_of, day.groups())), text
    )
    return _DELAY.sub(lambda delay: f"sau {value_of(delay[1])}", text)


def value_of(words: str) -> str:
    """Return the digits of a `NUMBER`."""
    if words.isdecimal():
        return words
    total = 0
    digits: list[int] = []
    for word in words.lower().split():
        if word in _POWERS:
            total, digits = total + (digits[-1] if digits else 1) * _POWERS[word], []
        else:
            digits.append(_DIGITS.get(word, 0))
    return str(total + int("".join(map(str, digits)) or 0))  # "hai lăm" is 25
