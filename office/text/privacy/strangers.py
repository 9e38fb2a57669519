"""Masks everybody whom a text names, and not the reporter alone."""

import re

from office.text.privacy.readings import Reading, read_span
from office.text.privacy.redaction import MASK
from office.text.privacy.reporters import mask_personal_data, name_at

_TITLE = re.compile(r"(?i)\b(?:ông|bà|anh|chị|cụ|cô|chú|bác|tên là|tôi là|mrs?\.?) ")
PLATE = re.compile(r"(?i)\b\d\d-?(?!km)[A-Z]{1,2}\d?[ -]?\d{3}\.?\d\d?\b")
_ACT_NUMBER = r"\d+/(?:19|20)\d\d/(?:QH|NQ|N[ĐD]|Q[ĐD]|TT)"  # `Luật Nhà ở số 27/2023/QH15`
DOOR = rf"(?!{_ACT_NUMBER})\d+[a-z]?(?:/\d+[a-z]?)*\b"
HOUSE = re.compile(
    rf"(?i)\b(s[ốo] nh[àa]:? |sn ?|nh[àa] (?:t[ôo]i |em |ch[áa]u )?(?:[ởo] )?s[ốo] "
    rf"|s[ốo] (?={DOOR},? (?:đường|duong|ph[ốo]|ng[õo]|h[ẻe]m|ki[ệe]t)\b)){DOOR}"
)


def without_people(words: str, name: str = "", phone: str = "") -> str:
    """Mask the reporter, and also number plates, house numbers and names that follow a title."""
    words = HOUSE.sub(rf"\1{MASK}", PLATE.sub(MASK, mask_personal_data(words, name, phone)))
    for title in reversed(list(_TITLE.finditer(words))):
        start = title.end()
        end = start + len(name_at(words, start))
        if start < end and read_span(words, start, end) is not Reading.WORD:
            words = words[:start] + MASK + words[end:]
    return words
