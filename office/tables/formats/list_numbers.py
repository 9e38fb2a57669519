"""The numbers and bullets that a word processor puts before paragraphs by itself."""

from __future__ import annotations

BULLET = "-"
_ROMAN = (("C", 100), ("XC", 90), ("L", 50), ("XL", 40), ("X", 10), ("IX", 9), ("V", 5), ("IV", 4), ("I", 1))  # fmt: skip
_LAST_IN_LETTERS = 399


def numeral(number: int, first: str) -> str:
    """Return a number in the series that begins with `first`: 1, 01, a, A, i or I."""
    if not first.isalpha() or not 0 < number <= _LAST_IN_LETTERS:
        return str(number).zfill(len(first)) if first else ""
    if first in {"a", "A"}:
        rounds, place = divmod(number - 1, 26)
        return chr(ord(first) + place) * (rounds + 1)
    written = ""
    for letters, worth in _ROMAN:
        times, number = divmod(number, worth)
        written += letters * times
    return written if first.isupper() else written.lower()


def bullet(sign: str) -> str:
    """Return a bullet as it would be typed; offices put "+" one level below "-"."""
    return "+" if sign in {"+", "\uf02b"} else BULLET
