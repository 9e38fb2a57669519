"""What a text is about, without its place and its stock phrases, which mislead a model."""

import re

from office.casework.petitions.likeness.terms import READ, Wording
from office.text.similarity.spelling import standardize

_GAP = "\0"
_PLACE = re.compile(
    rf"(?:\b(?:ở|tại|thuộc|của|cho|trên địa bàn) )?(?:(?:xã|phường|thị trấn|tổ dân) )?{_GAP}"
    rf"(?:[, ]*(?:xã |phường |thị trấn )?{_GAP})*"
)
_STOCK = re.compile(
    r"\b(?:(?:kính )?đề nghị|kiến nghị|cử tri|phản ánh|quan tâm|xem xét|cấp có thẩm quyền"
    r"|(?:các )?(?:cơ quan|ngành) chức năng|các cấp|các ngành|(?:ubnd|hđnd) tỉnh|bà con)\b"
)


def matter_of(wording: Wording) -> str:
    text = wording.text[:READ]
    for start, end in reversed(wording.places):
        text = text[:start] + _GAP + text[end:]
    text = _STOCK.sub("", _PLACE.sub("", " ".join(standardize(text).split())))
    return re.sub(r" (?=[,.;:])", "", " ".join(text.split())).strip(" ,.;:")
