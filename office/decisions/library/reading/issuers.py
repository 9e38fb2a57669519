"""Reads the name of the body that issued an act."""

import re
from itertools import takewhile

from office.kit.tabular.words import normalize_text

# With those that have been merged, whose acts may still apply.
PROVINCES = re.split(
    ", ",
    "An Giang, Bà Rịa - Vũng Tàu, Bạc Liêu, Bắc Giang, Bắc Kạn, Bắc Ninh, Bến Tre, Bình Dương, "
    "Bình Định, Bình Phước, Bình Thuận, Cà Mau, Cao Bằng, Cần Thơ, Đà Nẵng, Đắk Lắk, Đắk Nông, "
    "Điện Biên, Đồng Nai, Đồng Tháp, Gia Lai, Hà Giang, Hà Nam, Hà Nội, Hà Tây, Hà Tĩnh, "
    "Hải Dương, Hải Phòng, Hậu Giang, Hòa Bình, Hồ Chí Minh, Huế, Hưng Yên, Khánh Hòa, "
    "Kiên Giang, Kon Tum, Lai Châu, Lạng Sơn, Lào Cai, Lâm Đồng, Long An, Nam Định, Nghệ An, "
    "Ninh Bình, Ninh Thuận, Phú Thọ, Phú Yên, Quảng Bình, Quảng Nam, Quảng Ngãi, Quảng Ninh, "
    "Quảng Trị, Sóc Trăng, Sơn La, Tây Ninh, Thái Bình, Thái Nguyên, Thanh Hóa, Thừa Thiên Huế, "
    "Tiền Giang, Trà Vinh, Tuyên Quang, Vĩnh Long, Vĩnh Phúc, Yên Bái",
)
_PLACES = {f"{normalize_text(name)} ": name for name in ("Điện Biên Phủ", *PROVINCES)}
_LOCAL = re.compile(
    r"(?P<office>thường trực |chủ tịch )?(?:(?P<council>h[ộôo]i [đd][ồôo]ng nh[âa]n d[âa]n|hđnd)"
    r"|(?:ủy|uỷ|uy) ban nh[âa]n d[âa]n|ubnd)"
    r"(?: (?P<level>t[ỉiìí]nh|th[àa]nh ph[ốôo]|tp|huyện|quận|thị xã|thị trấn|xã|phường|đặc khu)\b"
    r"\.? ?(?P<place>[\w'’ –-]{0,50}))?",
    re.IGNORECASE,
)
_AFTER_PLACE = re.compile(
    r"\b(?:kh(?:óa|oá)|khoa [ivx]+|k[ỳìy] h[ọo]p|nhiệm kỳ|về|v$|ngày|quy (?:định|chế|hoạch)|số"
    r"|ban hành|sửa|phê|thông qua|cộng h\w+ xã|độc lập -|quyết (?:định|nghị)"
    r"|nghị quyết|căn cứ|và)\b|--",
    re.IGNORECASE,
)
_LOCAL_CODES = {("resolution", "Hội đồng"): "NQ-HĐND", ("decision", "Ủy ban"): "QĐ-UBND"}
_NATIONAL = {
    "UBTVQH": "Ủy ban Thường vụ Quốc hội",
    "QH": "Quốc hội",
    "TTg": "Thủ tướng Chính phủ",
    "CP": "Chính phủ",
}


def issuer_at(text: str) -> str:
    """Return the body that a text begins with, in full. "HĐND tỉnh" alone names none."""
    if not (match := _LOCAL.match(text)):
        start = text[:30].lower().replace("uỷ", "ủy")
        return next((name for name in _NATIONAL.values() if start.startswith(name.lower())), "")
    level = re.sub(r"tp|th.nh ph.", "thành phố", (match["level"] or "").lower())
    level = re.sub(r"^t.nh$", "tỉnh", level)
    if not (place := _place(level, match["place"] or "")):
        return ""
    body = "Hội đồng nhân dân" if match["council"] else "Ủy ban nhân dân"
    standing = "Thường trực " if match["office"] and match["council"] else ""
    return f"{standing}{body} {level} {place}"


def sole_issuer(text: str) -> str:
    """Return the local body that a text names, unless it names several."""
    starts = (match.start() for match in re.finditer("Hội đồng|HĐND|Ủy ban|Uỷ ban|UBND", text))
    issuers = {issuer_at(text[start : start + 100]) for start in starts} - {""}
    return issuers.pop() if len(issuers) == 1 and not re.search(r"(?:,| và) tỉnh ", text) else ""


def _place(level: str, text: str) -> str:
    """Return the name of the province or commune that a text begins with, or ""."""
    words = _AFTER_PLACE.split(text)[0].split()
    name = list(takewhile(lambda word: not word[0].islower(), words))
    if level in ("tỉnh", "thành phố"):
        plain = f"{normalize_text(text)} "
        if known := next((_PLACES[key] for key in _PLACES if plain.startswith(key)), ""):
            return known
    if len(name) == 1 < len(words) and name[0].isalpha():  # "của HĐND tỉnh Phân cấp …"
        return ""
    return " ".join(name).strip(" –-").title()


def local_code(kind: str, issuer: str) -> str:
    """Return how the number of a council's resolution or a committee's decision ends."""
    return _LOCAL_CODES.get((kind, issuer.partition(" nhân dân")[0]), "")


def issuer_of_number(number: str) -> str:
    """Return the body that a number's code names, or "".

    Only the numbers of national bodies say whose they are.
    """
    return _NATIONAL.get(re.split("[/-]", number)[-1].rstrip("0123456789"), "")
