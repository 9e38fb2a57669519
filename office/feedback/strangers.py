"""Masks everybody whom a text names, where screening masks the reporter alone."""

import re

from office.feedback.screening.rules import without_person
from office.letters.masking import MASK, Writer, masked

_UPPER = "A-ZĐÁÀÂĂÔƠƯÚÝẢẤẨẾỨ"
_PLATE = re.compile(r"\b\d\d-?[A-Z]{1,2}\d?[ -]?\d{3}\.?\d\d?\b")
_NAMED = re.compile(
    rf"\b((?i:ông|bà|anh|chị|cụ|cô|chú|bác|tên là|tôi là|mrs?\.?)) [{_UPPER}]\w*(?: [{_UPPER}]\w*)*"
)


def without_people(text: str, name: str = "", phone: str = "") -> str:
    """Mask the reporter, e-mail addresses, numbers, plates, and names that follow a title."""
    text = without_person(masked(Writer(name=name, phone=phone), text))
    return _NAMED.sub(rf"\1 {MASK}", _PLATE.sub(MASK, text))
