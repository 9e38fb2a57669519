"""Tells from what somebody has typed which kind of code it is."""

import re
import unicodedata
from typing import Literal

from hub.errors import UserError
from office.kit.tracking_codes import LOOK_ALIKE, SECRET, digits_in
from office.public.submissions.codes import TYPED_PREFIX

_PETITION = re.compile(r"\bKN[\W_]*((?=[OIL]*[0-9])[0-9OIL]{1,9})\b|^([0-9]{1,5})$")
_SECRET_PREFIX = re.compile(rf"\b[ĐÐD]T|{TYPED_PREFIX.pattern}")
_IN_REGISTER = re.compile(r"\b[0-9]{1,5} ?/ ?20[0-9]{2}\b")


def read_code(raw_value: str) -> tuple[Literal["petition", "secret", "feedback"], str]:
    """Return the kind of a typed code and its digits, or raise UserError if it is none.

    `petition` is a voter's petition by its number. `secret` is the tracking code of a letter or a
    submission. `feedback` is a report of a problem on site; it has no digits here, because its own
    pages parse it.
    """
    plain = unicodedata.normalize("NFKC", raw_value).strip().upper()
    digits = digits_in(plain, _SECRET_PREFIX)
    if "/FEEDBACK/" in plain:
        return "feedback", ""
    if match := _PETITION.search(plain):
        return "petition", (match[1] or match[2]).translate(LOOK_ALIKE)
    if _IN_REGISTER.search(plain):
        raise UserError("lookup.register_number")
    if not re.search("[0-9]", plain):
        raise UserError("lookup.no_code")
    is_secret = _SECRET_PREFIX.search(plain) or len(digits) > SECRET
    return ("secret", digits) if is_secret else ("feedback", "")
