"""Reads a report's code as people type it, and a position as a phone gives it."""

import re
import unicodedata

from hub.errors import UserError
from office.casework.feedback.rules import code_in
from office.council.maps.shapes import Point

_LOOK_ALIKE = str.maketrans("OoIl", "0011")


def code_of(raw_value: str) -> str:
    """Return the code in `mã 48.21 93-7`, `48 2l 93 7` or a link, or raise what is wrong."""
    plain = unicodedata.normalize("NFKC", raw_value[:500])
    linked = re.search(r"/feedback/([0-9]+)", plain)
    plain = linked[1] if linked else plain
    if code := code_in(plain) or code_in(plain.translate(_LOOK_ALIKE)):
        return code
    count = len(re.findall("[0-9]", plain))
    raise UserError("following.wrong_digit" if count in (7, 8) else "following.length", count=count)


def point_in(query: dict[str, str]) -> Point | None:
    """Return the `lat` and `lon` of a query, or None if they are missing or invalid."""
    try:
        lat, lon = float(query.get("lat", "")), float(query.get("lon", ""))
    except ValueError:
        return None
    return (lat, lon) if abs(lat) <= 90 and abs(lon) <= 180 else None
