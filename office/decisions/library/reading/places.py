"""Reads lists of articles, clauses and points: "điểm a, b khoản 2 và khoản 3 Điều 5"."""

import re

from office.sessions.documents.compare.clauses import Place

LONGEST_RANGE = 200
_NUMBER = r"\d{1,4}[a-zđ]?(?:\.\d{1,2})?(?![\w/])"
_LETTER = r"(?:[a-zđ](?:\.?\d)?|\d{1,2}(?:\.\d{1,2}){0,2})(?![\w/])\)?"
_POINTS = "abcdđeghiklmnopqrstuvxy"
_THROUGH = r" (?:cho )?(?:đến|tới)(?: hết)? | ?[-–—] ?"
_AND = rf"(?:, ?|,? và | & |; (?=\w{{1,3}}(?:;| và))|{_THROUGH})"
_UNIT = (
    rf"(?:(?:điều|khoản) {_NUMBER}(?:{_AND}{_NUMBER}){{0,60}}"
    rf"|điểm {_LETTER}(?:{_AND}{_LETTER}){{0,30}})"
)
_BETWEEN = rf"(?:{_THROUGH}|[,;]? (?:(?:và|của|tại|hoặc|đến|các|(?:mục|phần) [ivx\d]+,?) ){{0,3}})"
PLACES = re.compile(rf"\b{_UNIT}(?:{_BETWEEN}{_UNIT}){{0,60}}", re.IGNORECASE)
DIVISIONS = re.compile(
    r"\b(?:chương|(?:tiểu )?mục|phần|phụ lục)(?: số)? (?-i:[IVXL]+|\d+)\b"
    r"(?:(?:,| và| đến(?: hết)?(?: chương| mục)?) (?-i:[IVXL]+|\d+)\b)*"
    r"|\bphụ lục\b",
    re.IGNORECASE,
)
_TITLE = re.compile(r" \((?:(?!điều|khoản|điểm)[^()]){1,80}\)", re.IGNORECASE)
_TOKEN = re.compile(rf"(?:mục|phần) \w+|điều|khoản|điểm|đến|\b(?:{_NUMBER}|{_LETTER})")
_ATTACHED = re.compile(r"\b(?:bản )?quy (?:định|chế)\b(?:(?!điều \d).)*(?:kèm|hành) theo", re.I)
_UNREAD_PLACE = re.compile(
    r"\b(?:điều(?! chỉnh| kiện| hành| lệ| tra| của)|(?<!tài )khoản(?! thu| chi)|chương(?! trình)"
    r"|trở đi|tiếp theo|kế tiếp|còn lại|trừ)\b",
    re.IGNORECASE,
)
_JOINING = re.compile(
    r"\b(?:và|của|tại|trong|thuộc|các|toàn bộ|từ|được|đã|quy định|ban hành|kèm theo|như sau"
    r"|nghị quyết|quyết định|số|(?:bị )?(?:bãi|hủy|huỷ) bỏ|hết hiệu lực|thi hành)\b|[\W_]",
    re.IGNORECASE,
)


def has_unread_places(words: str, *, repealed: bool) -> bool:
    """Return whether the words may name more provisions than `places_in` can read from them.

    An example is "Điều 2 và điều cuối". In a list of `repealed` places, any unknown word after the
    first place counts.
    """
    words = _ATTACHED.sub("", _TITLE.sub("", words))
    first, *rest = DIVISIONS.sub("\n", PLACES.sub("\n", words)).split("\n")
    others = re.sub(r"một số điều", "", " ".join([first, *rest]))
    if not rest or _UNREAD_PLACE.search(others):
        return bool(rest)
    if (
        repealed
        and len(rest) > 1
        and not all(_expand(run.lower()) for run in PLACES.findall(words))
    ):
        return True  # a clause without its article
    return repealed and bool(_JOINING.sub("", " ".join(rest)) or first.endswith((" và ", ", ")))


def places_in(text: str) -> list[Place]:
    """Return the places that a text names. One without an article is left out."""
    runs = PLACES.finditer(_TITLE.sub("", text))
    places = (place for run in runs for place in _expand(run[0].lower()))
    return list(dict.fromkeys(places))


def _expand(run: str) -> list[Place]:
    """Turn one match of `PLACES`, in lower case, into the single places that it lists."""
    places: list[Place] = []
    clauses: list[tuple[str, str]] = []
    points: list[str] = []
    for unit, number in _units(run):
        if unit == "điểm":
            points.append(number)
        elif unit == "khoản":
            clauses += [(number, point) for point in points or [""]]
            points = []
        else:
            clauses += [("", point) for point in points]
            places += [Place(number, *below) for below in clauses or [("", "")]]
            clauses, points = [], []
    return places


def _units(run: str) -> list[tuple[str, str]]:
    units: list[tuple[str, str]] = []
    unit = first = ""
    for token in _TOKEN.findall(re.sub(_THROUGH, " đến ", run)):
        if token in ("điều", "khoản", "điểm"):
            unit = token
        elif token == "đến":
            first = units[-1][1] if units else ""
        elif " " not in token:
            last = token.rstrip(")").lstrip("0")
            if first and units[-1][0] == unit:
                units += [(unit, number) for number in _between(first, last)]
            units.append((unit, last))
            first = ""
    return units


def _between(first: str, last: str) -> list[str]:
    """Return the numbers or letters inside a range. Điều 4 comes before Điều 4a."""
    if first in _POINTS and last in _POINTS:
        return list(_POINTS[_POINTS.index(first) + 1 : _POINTS.index(last)])
    start, end = (re.fullmatch(r"(\d+)([a-zđ]?)", number) for number in (first, last))
    numbers = range(int(start[1]) + 1, int(end[1]) + bool(end[2])) if start and end else range(0)
    return [str(number) for number in numbers[:LONGEST_RANGE]]
