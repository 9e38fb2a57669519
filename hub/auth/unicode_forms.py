"""Treat the Unicode forms of a typed secret or user name as one text."""

import re
from unicodedata import normalize

from hub.meeting.sitting.names import TONES

_TONE = f"[{''.join(TONES)}]"
_TONE_MARKS = re.compile(f"({_TONE})")
# Keyboards differ on which vowel of oa, oe and uy gets the tone, unless the syllable goes on.
_PAIR = rf"(?=o{_TONE}?[ae]|u{_TONE}?y)"
_TONE_ON_FIRST = re.compile(rf"(?i){_PAIR}(.)({_TONE})(.)(?![\u0300-\u036f])")
_TONE_ON_SECOND = re.compile(
    rf"(?i)(?<!q){_PAIR}(.)([aey])({_TONE})"
    r"(?![\u0300-\u036f]|(?:ch|ng|nh|[cmnptiouy])(?![a-z]))"
)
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


def canonical_password(typed: str) -> str:
    """Return the one spelling in which a password is compared and hashed: `Hòa` is `Hoà`."""
    return canonical(_TONE_ON_FIRST.sub(r"\1\3\2", normalize("NFKD", typed)))


def password_forms(typed: str) -> list[str]:
    """Return the forms in which a password may have been hashed, the likeliest first.

    Releases up to 0.5.0 left the tones where the keyboard had put them. Each form costs a hash, so
    only a password with such a tone gets more, and no mixture that was not typed is tried.
    """
    decomposed = normalize("NFD", typed)
    on_second = _TONE_ON_FIRST.sub(r"\1\3\2", decomposed)
    on_first = _TONE_ON_SECOND.sub(r"\1\3\2", on_second)
    forms = (form for spelling in (typed, on_first, on_second) for form in all_forms(spelling))
    return list(dict.fromkeys((canonical_password(typed), *forms)))


def _with_separate_tones(text: str) -> str:
    """Return the form that Windows' Vietnamese keyboard sends: whole letters, then their tones."""
    decomposed = _TONE_BEFORE_SHAPE.sub(r"\2\1", normalize("NFD", text))
    return "".join(normalize("NFC", part) for part in _TONE_MARKS.split(decomposed))
