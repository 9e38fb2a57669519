"""Character tables of the legacy encodings, whose fonts reuse Western code points."""

import re
import unicodedata
from itertools import groupby

UNICODE = ""
TCVN3 = "TCVN3"
VNI = "VNI"
LEGACY_ENCODINGS = (TCVN3, VNI)
# In place of a font's name, for signs that are decoded already: "µ" is also TCVN3's "à".
DECODED = "(decoded)"

# Grave, acute, hook, tilde, dot below.
TONES = "\u0300\u0301\u0309\u0303\u0323"
MOST_MARKS = 30  # on one letter, as in Unicode's stream-safe text
_MANY_SIGNS = re.compile(rf"[^\x00-\u02ff\w]{{{MOST_MARKS + 1},}}")


def to_nfc(text: str) -> str:
    """Compose a text. Marks beyond `MOST_MARKS` are dropped: sorting them takes quadratic time."""
    if len(text) > MOST_MARKS and not text.isascii():
        text = _MANY_SIGNS.sub(_without_excess_marks, text)
    return unicodedata.normalize("NFC", text)


def _without_excess_marks(signs: re.Match[str]) -> str:
    runs = groupby(signs[0], lambda sign: unicodedata.category(sign).startswith("M"))
    return "".join("".join(run)[: MOST_MARKS if marks else None] for marks, run in runs)


# The code of each vowel, then its codes with the five tones.
_TCVN3_VOWELS = {
    "a": "61 b5 b8 b6 b7 b9",
    "ă": "a8 bb be bc bd c6",
    "â": "a9 c7 ca c8 c9 cb",
    "e": "65 cc d0 ce cf d1",
    "ê": "aa d2 d5 d3 d4 d6",
    "i": "69 d7 dd d8 dc de",
    "o": "6f df e3 e1 e2 e4",
    "ô": "ab e5 e8 e6 e7 e9",
    "ơ": "ac ea ed eb ec ee",
    "u": "75 ef f3 f1 f2 f4",
    "ư": "ad f5 f8 f6 f7 f9",
    "y": "79 fa fd fb fc fe",
}
_TCVN3 = dict(zip("¡¢£¤¥¦§®", "ĂÂÊÔƠƯĐđ", strict=True)) | {
    chr(code): to_nfc(vowel + tone)
    for vowel, codes in _TCVN3_VOWELS.items()
    for code, tone in zip(bytes.fromhex(codes), ("", *TONES), strict=True)
}

# What is typed for each vowel, and the signs after it for no tone and the five tones.
_BARE = ("", *"øùûõï")
_CIRCUMFLEX = "âàáåãä"
_BREVE = "êèéúüë"
_VNI_VOWELS = {
    **{vowel: (vowel, _BARE) for vowel in "aeiouy"},
    "ă": ("a", _BREVE),
    "â": ("a", _CIRCUMFLEX),
    "ê": ("e", _CIRCUMFLEX),
    "ô": ("o", _CIRCUMFLEX),
    "ơ": ("ô", _BARE),
    "ư": ("ö", _BARE),
}
_VNI = {
    raw_value + sign: to_nfc(vowel + tone)
    for vowel, (raw_value, signs) in _VNI_VOWELS.items()
    for sign, tone in zip(signs, ("", *TONES), strict=True)
    if not (raw_value + sign).isascii()
} | dict(zip("ñìíæóòî", "đìíỉĩịỵ", strict=True))

_LETTERS = {
    TCVN3: re.compile(f"[{''.join(_TCVN3)}]"),
    VNI: re.compile("|".join(sorted(_VNI, key=len, reverse=True)), re.IGNORECASE),
}


def decode_legacy(text: str, encoding: str) -> str:
    if encoding == TCVN3:
        return _LETTERS[TCVN3].sub(lambda code: _TCVN3[code[0]], text)
    return _LETTERS[VNI].sub(_vni_letter, text) if encoding == VNI else text


def _vni_letter(code: re.Match[str]) -> str:
    """Return the letter for a VNI code. It has the case of its vowel, not of the sign after it."""
    small = _VNI.get(code[0].lower(), code[0])
    return small.upper() if code[0][0].isupper() else small


def is_decodable(word: str, encoding: str) -> bool:
    # Word hides TCVN3's "ư", so typists put Unicode's in its place.
    word = word.replace("ư", "") if encoding == TCVN3 else word
    return _LETTERS[encoding].sub("", word).isascii()


def encoding_of(font: str) -> str:
    name = font.lower()
    if name.startswith("vni"):
        return VNI
    return TCVN3 if name.startswith((".vn", "vntime", "vnarial")) else UNICODE


def draws_capitals(font: str) -> bool:
    """Return whether a TCVN3 font draws every letter as a capital, as .VnTimeH does.

    Such fonts exist because TCVN3 has no capitals with tones.
    """
    return encoding_of(font) == TCVN3 and any(word.endswith("H") for word in font.split())
