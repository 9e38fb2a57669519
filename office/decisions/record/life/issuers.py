"""Where a local body's acts apply, after the mergers and the end of the districts in 2025."""

import re
from datetime import date
from functools import lru_cache

from office.decisions.record.life.names import issuer_key

MERGED_ON = date(2025, 7, 1)
DISTRICT_ACTS_END = date(2027, 2, 28)  # their last day: Law 87/2025, Art. 3

_TERRITORY = re.compile(
    r"(?:nhân dân|HĐND|UBND) "
    r"((?:tỉnh|thành phố|TP\.?|huyện|quận|thị xã|thị trấn|xã|phường|đặc khu) .+)",
    re.IGNORECASE,
)
_CENTRAL_CITIES = {"ha noi", "ho chi minh", "hai phong", "da nang", "can tho", "hue"}
_HUE_CENTRAL_SINCE = date(2025, 1, 1)
_NOT_MERGED = re.compile(
    "thanh pho (ha noi|hue)|tinh (cao bang|dien bien|ha tinh|lai chau|lang son|nghe an"
    "|quang ninh|son la|thanh hoa|thua thien hue)"
)


def territory_of(issuer: str) -> str:
    """Return `tỉnh Bắc Giang`, or nothing for a national body and for a bare `HĐND tỉnh`."""
    match = _TERRITORY.search(issuer)
    return match[1] if match else ""


@lru_cache(maxsize=4096)
def territory_key(issuer: str) -> str:
    """Return the issuer's territory in one spelling, for comparison."""
    return issuer_key(territory_of(issuer))


def is_district(issuer: str, day: date) -> bool:
    """Return whether the issuer was a body of the district level on that day."""
    key = territory_key(issuer)
    if day >= MERGED_ON:
        return False
    if (city := key.removeprefix("thanh pho ")) != key:
        return city not in _CENTRAL_CITIES or (city == "hue" and day < _HUE_CENTRAL_SINCE)
    return key.startswith(("huyen ", "quan ", "thi xa "))


def former_territory(issuer: str, day: date) -> str:
    """Return the territory of an act from before the mergers, or nothing if it is unchanged.

    Such an act applies within the old borders: Law 64/2025, Art. 54(2).
    """
    unchanged = _NOT_MERGED.fullmatch(territory_key(issuer)) and not is_district(issuer, day)
    return territory_of(issuer) if date.min < day < MERGED_ON and not unchanged else ""
