"""The code on a letter's slip: twelve digits that only the installation's key gives, and its id."""

import hmac
import re

from hub.settings import Settings
from office.kit.written import id_in
from office.letters.identity import key_of

SECRET = 12


def code_of(settings: Settings, letter: int) -> str:
    """Digits alone can be read out by telephone: `ĐT 4821 9377 0312 0007`."""
    return " ".join(("ĐT", *re.findall(".{1,4}", _digits(settings, letter))))


def letter_in(settings: Settings, digits: str) -> int:
    """Return the letter that the digits of a code open; 0 if they open none."""
    letter = id_in(digits[SECRET:])
    return letter if hmac.compare_digest(digits.encode(), _digits(settings, letter).encode()) else 0


def _digits(settings: Settings, letter: int) -> str:
    digest = key_of(settings).digest("look-up", str(letter).encode())
    return f"{int.from_bytes(digest, 'big') % 10**SECRET:0{SECRET}}{letter:04}"
