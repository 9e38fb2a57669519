"""Reads e-mail addresses and phone numbers, which lists often put into one cell."""

import re

from office.kit.forms.fields import normalize_email, normalize_phone
from office.kit.tabular.rows import Row
from office.kit.tabular.words import normalize_text

_BLANK = re.compile(r"((khong|chua)( co| dung| ro)?( e ?mail)?|0|x|n a)?")
_ADDRESS = re.compile(r"[^\s,;:/<>()@]+ ?@ ?[^\s,;/<>()@]+")
_NUMBER = re.compile(r"\+?\d[\d .()–-]*")
# In `van an@xa.vn` or `van,an@xa.vn` the part after the slip is somebody else's address.
_CUT_ADDRESS = re.compile(r"(?i)(?<![\w@.-])(?!e?-?mail\b)[^\W\d][\w.]*[ ,]$")


def find_contact(cell: str) -> tuple[str, str]:
    match = _ADDRESS.search(cell)
    address = ""
    if match and not _CUT_ADDRESS.search(cell[: match.start()]):
        address = normalize_email(match[0].replace(" ", "").strip(".'"))
    runs = _NUMBER.findall(_ADDRESS.sub(";", cell))
    numbers = (part for run in runs for part in (run, *re.split(" [–-] ", run), *run.split()))
    return address, next(filter(None, map(normalize_phone, numbers)), "")


def read_contact(row: Row) -> tuple[str, str]:
    """Return a row's address and phone number. An unreadable one is reported, and stops nothing."""
    email = phone = ""
    for field in ("email", "phone"):
        cell = "; ".join(row.lines(field))
        address, number = find_contact(cell)
        understood = address if "@" in cell else number or _BLANK.fullmatch(normalize_text(cell))
        if not understood:
            row.report("office.import.contact_unread", field, value=cell)
        email = email or address
        phone = number or phone
    return email, phone
