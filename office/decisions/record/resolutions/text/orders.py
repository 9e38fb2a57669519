"""Parses an amendment's words into an order. They must fit a known wording from end to end."""

import re
from enum import Enum, auto

from msgspec import Struct

from office.decisions.record.resolutions.text.fragments import below, tidy
from office.sessions.documents.compare.clauses import Place

_ONE = r"(?:điều \d+[a-zđ]?|khoản \d+[a-zđ]?|điểm [a-zđ]\d?)(?!\w)\)?"
_PLACE = rf"{_ONE}(?:,? (?:của )?{_ONE}){{0,2}}(?: (?:của )?dự thảo(?: nghị quyết)?)?"
_NOUN = r"(?:(?:cụm từ|từ|số|câu|đoạn|nội dung|mức) )?"
_AT = rf"(?:,? (?:tại|ở|trong) {_PLACE})?"
_OLD, _NEW = (rf'{_NOUN}[“"«](?P<{name}>[^“”"«»]+)[”"»]' for name in ("old", "new"))
_OPENING = rf"(?:(?:tại|ở) {_PLACE}[,:]? )?(?:đề nghị )?"
_AS_FOLLOWS = r"(?: (?:với nội dung )?như sau:?| thành:?|:)\s*(?P<words>.+)"
_ADD = "(?:bổ sung|thêm)(?: thêm)?"
_NAMES = ("điều", "khoản", "điểm")


class Verb(Enum):
    REPLACE = auto()  # words by other words, or by none
    INSERT = auto()  # words beside other words
    REMOVE = auto()
    REWRITE = auto()
    ADD = auto()


_WORDINGS = [
    (verb, re.compile(_OPENING + wording, re.IGNORECASE | re.DOTALL))
    for verb, wording in (
        (
            Verb.REPLACE,
            rf"(?:thay(?: thế)?|sửa(?: đổi)?) {_OLD}{_AT} (?:bằng|thành) {_NEW}{_AT}\.?",
        ),
        (Verb.REPLACE, rf"(?:bãi bỏ|bỏ|xóa|xoá) {_OLD}{_AT}\.?"),
        (Verb.INSERT, rf"{_ADD} {_NEW}(?: vào)? (?P<side>sau|trước) {_OLD}{_AT}\.?"),
        (Verb.REMOVE, rf"(?:bãi bỏ|bỏ|xóa|xoá)(?: {_PLACE}| (?P<this>điều|khoản|điểm) này)\.?"),
        (Verb.REWRITE, rf"sửa(?: đổi| lại)?(?:, bổ sung)?(?: {_PLACE})?{_AS_FOLLOWS}"),
        (
            Verb.ADD,
            rf"{_ADD} {_PLACE}(?P<fresh> mới)?(?: vào {_PLACE})?"
            rf"(?:(?: vào)? sau (?P<after>{_PLACE}))?{_AS_FOLLOWS}",
        ),
    )
]


class Order(Struct, frozen=True, kw_only=True):
    """An amendment that leaves no doubt about what it wants."""

    verb: Verb
    place: Place
    old: str = ""
    new: str = ""
    before: bool = False
    after: str = ""  # the number of the unit that a new one follows
    fresh: bool = False  # it is new even if its number is taken


def place_in(*texts: str) -> Place | None:
    """Return the one place that some words name; None if they name two."""
    result: dict[str, str] = {}
    for named in re.findall(_ONE, tidy(" ".join(texts)).lower()):
        name, number = named.rstrip(")").split()
        if result.setdefault(name, number) != number:
            return None
    return Place(*(result.get(name, "") for name in _NAMES))


def order_of(place: str, text: str) -> Order | None:
    """Return what an amendment orders, or None if a person must read it."""
    place, words = tidy(place).rstrip("."), "\n".join(map(tidy, text.strip().splitlines()))
    if place and not re.fullmatch(rf"(?:tại )?{_PLACE}", place, re.IGNORECASE):
        return None
    for verb, wording in _WORDINGS:
        if match := wording.fullmatch(words):
            return _order(verb, place, match)
    return None


def _order(verb: Verb, raw_value: str, match: re.Match[str]) -> Order | None:
    """Build an order from a matched wording, or return None if its place or text is in doubt."""
    groups = {name: words for name, words in match.groupdict().items() if words}
    frame = match.string
    for name in groups.keys() & {"old", "new", "words", "after"}:  # these name no place of its own
        start, end = match.span(name)
        frame = frame[:start] + " " * (end - start) + frame[end:]
    place, after = place_in(raw_value, frame), place_in(groups.get("after", ""))
    if place and after and after.level:
        place = _beside(place, after)
    new = _unquoted(groups["words"]) if "words" in groups else groups.get("new", "")
    if place is None or after is None or new is None:
        return None
    if "this" in groups and _NAMES.index(groups["this"].lower()) + 1 != place.level:
        return None
    return Order(
        verb=verb,
        place=place,
        old=groups.get("old", ""),
        new=new,
        before=groups.get("side", "").lower() == "trước",
        after=after.own,
        fresh="fresh" in groups,
    )


def _beside(place: Place, after: Place) -> Place | None:
    """Complete a new unit's place from that of the one it follows; None if they disagree."""
    above = list(zip(place, after, strict=True))[: place.level - 1]
    if place.level != after.level or any(
        number and other and number != other for number, other in above
    ):
        return None
    return below(Place(*(number or other for number, other in above)), place.level, place.own)


def _unquoted(words: str) -> str | None:
    """Return the text between quotation marks, or None if it is not quoted as a whole.

    Without the marks nobody can say where the new text ends and its reasons begin.
    """
    match = re.fullmatch(r'[“"«]([^“”"«»]+)[”"»]\.?', words.strip())
    return match[1].strip() if match else None
