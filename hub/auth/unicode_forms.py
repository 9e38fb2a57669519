"""Treat the Unicode forms of a typed secret or user name as one text."""

import re
from unicodedata import normalize

_TONE_MARKS = re.compile("([\u0300\u0301\u0303\u0309\u0323])")
# A tone mark sorts between a letter and its circumflex or breve, if it is the dot below.
_TONE_BEFORE_SHAPE = re.compile("(\u0323)([\u0302\u0306])")


def canonical(typed: str) -> str:
    """Return the one form in which a secret is measured, compared and hashed."""
    return normalize("NFKC", typed)


def all_forms(typed: str) -> list[str]:
    """Return the forms in which a text may have been stored, the canonical one first.

    Releases up to 0.4.0 hashed a password as the keyboard sent it.
    """
    standard = (normalize(form, typed) for form in ("NFC", "NFD", "NFKD"))
    return list(dict.fromkeys((canonical(typed), typed, *standard, _with_separate_tones(typed))))


def _with_separate_tones(text: str) -> str:
    """Return the form that Windows' Vietnamese keyboard sends: whole letters, then their tones."""
    decomposed = _TONE_BEFORE_SHAPE.sub(r"\2\1", normalize("NFD", text))
    return "".join(normalize("NFC", part) for part in _TONE_MARKS.split(decomposed))
