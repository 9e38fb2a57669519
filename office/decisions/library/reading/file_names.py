"""Reads an act's number from the name of its file."""

import re

from office.decisions.library.reading.citations import kind_of_number
from office.decisions.library.reading.issuers import local_code
from office.kit.act_numbers import normalize_number
from office.kit.tabular.words import normalize_text

_KIND = r"(?:nghi quyet|quyet dinh|nghi dinh|thong tu|luat|nq|qd|nd)"
_SERIAL = r"(?:so ?)?(?!(?:19|20)\d\d ?nq)(?P<serial>\d{1,5}[a-z]?)(?: (?P<year>(?:19|20)\d\d))?"
_CODE = r"(?P<code>nq ?(?:hdnd\d{0,2}|cp)|qd ?(?:ubnd|ub|ttg)|nd ?cp|tt b[a-z]+|qh\d\d)\b"
_FULL = re.compile(rf"(?:^\D*?|\b{_KIND} ?){_SERIAL} ?{_CODE}")
_SHORT = re.compile(rf"\b{_KIND} ?{_SERIAL}\b")
# What follows these words names another act: "Sửa đổi NQ 12-2015".
_CITING = re.compile(r"sua ?doi|\bsd|bo sung|bai ?bo|thay the|thuc hien|trien khai|kem|phu luc")


def stem_of(file_name: str) -> str:
    """Return a file's name without folders and suffix, with spaces for underscores."""
    return re.sub(r"\.[A-Za-z]{2,4}$", "", re.split(r"[/\\]", file_name)[-1]).replace("_", " ")


def number_in_name(file_name: str, kind: str, issuer: str) -> str:
    """Return the act's number that a file's name gives, or "".

    Serial and year are enough where the text says whose act it is. A bare figure is not.
    """
    words = _CITING.split(normalize_text(stem_of(file_name)))[0]
    if match := _FULL.search(words):
        code = match["code"].replace(" ", "-")
    elif (match := _SHORT.search(words)) and match["year"]:
        code = local_code(kind, issuer)
    else:
        return ""
    number = normalize_number("/".join(filter(None, (match["serial"], match["year"], code))))
    return number if kind in ("", kind_of_number(number)) or "QH" in number else ""


def is_named_draft(file_name: str) -> bool:
    return bool(re.search(r"\b(?:du ?thao|dt ?nq)", normalize_text(stem_of(file_name))))
