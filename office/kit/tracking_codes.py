"""Codes with which a citizen looks a row up: twelve digits that only a key gives, then the id.

`reissued` counts how often a row's code was replaced. Each count gives other secret digits.
"""

import hmac
import re
import unicodedata

from hub.auth.keys import Key
from office.kit.formats import parse_id

SECRET = 12
LOOK_ALIKE = str.maketrans("OIL", "011")
_LETTERS = re.compile(r"[^\W\d_]+")


def make_code(key: Key, prefix: str, id: int, reissued: int = 0) -> str:
    """Return the code of a row, such as `ĐT 4821 9377 0312 0007`.

    After the prefix it has only digits, so that it can be read out by telephone.
    """
    return " ".join((prefix, *re.findall(".{1,4}", _digits(key, id, reissued))))


def digits_in(typed: str, prefix: re.Pattern[str]) -> str:
    """Return the digits after the prefix, if any. O, I and L count as digits, except in words."""
    code = prefix.split(unicodedata.normalize("NFKC", typed).upper())[-1]
    code = _LETTERS.sub(lambda word: "" if word[0].strip("OIL") else word[0], code)
    return re.sub("[^0-9]", "", code.translate(LOOK_ALIKE))


def claimed_id(digits: str) -> int:
    """Return the id that a code names, without checking the code."""
    return parse_id(digits[SECRET:])


def id_in_code(key: Key, digits: str, reissued: int = 0) -> int:
    """Return the id in a code if its secret digits are right, or else 0."""
    id = claimed_id(digits)
    valid = (_digits(candidate, id, reissued).encode() for candidate in key.with_fallbacks)
    return id if any(hmac.compare_digest(digits.encode(), value) for value in valid) else 0


def _digits(key: Key, id: int, reissued: int) -> str:
    digest = key.digest("look-up", (f"{id}/{reissued}" if reissued else str(id)).encode())
    return f"{int.from_bytes(digest, 'big') % 10**SECRET:0{SECRET}}{id:04}"
