"""One spelling for the issuer of an act, so that issuers can be compared."""

import re

from office.kit.tabular.words import normalize_text

_SHORT_FORMS = {
    "hdnd": "hoi dong nhan dan",
    "ubnd": "uy ban nhan dan",
    "tp": "thanh pho",
    "hcm": "ho chi minh",
    "tphcm": "thanh pho ho chi minh",
}


def issuer_key(issuer: str) -> str:
    """Return the same words for `HĐND TP. Huế khóa VIII` and `Hội đồng nhân dân thành phố Huế`."""
    words = normalize_text(issuer.partition("(")[0]).split()
    name = " ".join(_SHORT_FORMS.get(word, word) for word in words)
    return re.sub(r" (?:khoa [ivxl\d]+\b|nhiem ky|ky hop).*", "", name)
