"""A writer's personal details, and how they are taken out of a text that is kept in the open."""

import re
import unicodedata
from collections.abc import Iterator

from msgspec import Struct

MASK = "[…]"
_MAIL = re.compile(r"://\S*|(?<![\w.+-])([\w.+-]+)@(?:[\w-]+\.)+[A-Za-z]{2,}")
_HOUSE = re.compile(r"(?i)^(?:(?:số|so|nhà|nha|sn)\W+)+(?=\d.* .* )")
_STREET = "(?:duong|pho|ngo|ngach|hem|kiet|d)"
_FAMILY_NAME = re.compile(
    "nguyen|tran|le|pham|hoang|huynh|phan|vu|vo|dang|bui|ho|ngo|duong|ly|dinh|trinh|truong"
)
# Ordinary words that begin like a name. A mask in one of them would give that name away.
_COMPOUND = re.compile(
    "(?i)(?:văn (?:phòng|bản|hóa|hoá)|công (?:an|ty|văn|trình|dân|chức)|thanh (?:tra|toán)"
    "|thị (?:trấn|xã)|quốc (?:hội|lộ)|trung (?:tâm|ương)|thành phố|hồ sơ|hòa giải|hoà giải)"
)
SHORTEST_NUMBER = 6
MOST_MIDDLE_NAMES = 6
_TITLES = "(?i:ông|bà|anh|chị|cụ|cô|chú|bác|em|cháu|tên là|tôi là|đ/c|đồng chí)"
_BARE_TITLES = "(?i:ong|ba|chi|cu|co|chu|bac|chau)"
_NO_PERSON = re.compile("xã|phường|thôn|bản|tỉnh|đường|sông|núi|cầu|chợ|miền|phía|tháng|thứ")
_NUMBER = re.compile(r"[0-9](?:[ .-]?[0-9]){8,}")


class Writer(Struct, frozen=True, kw_only=True):
    """Who wrote or came. `representatives` are those of a group, one a line."""

    name: str = ""
    address: str = ""
    phone: str = ""
    id_number: str = ""
    representatives: str = ""
    email: str = ""  # only of somebody who wrote online

    def __repr__(self) -> str:
        return "Writer(…)"  # no traceback or log gets the values


FIELDS = ("name", "address", "phone", "id_number", "representatives")  # those that a clerk types


def mask_writer(writer: Writer, text: str, *, protected: bool = False) -> str:
    """Return a text without the writer's names, numbers and address, however they are accented.

    Of a `protected` writer, every part of the name goes, even at the risk of masking too much.
    """
    text = _without_mail(writer, unicodedata.normalize("NFC", text))
    for pattern in _patterns(writer):
        for match in reversed(list(re.finditer(pattern, _folded(text)))):
            text = text[: match.start()] + MASK + text[match.end() :]
    for name in names_of(writer):
        text = _without_name_parts(name, _without_short_name(name, text), protected)
        text = _without_given_name(name.split()[-1], text)
        text = _without_lone_name(name.split()[-1], text)
    return text


def restore_name(writer: Writer | None, text: str) -> str:
    """Return `ông […]` with the name again, where only one person can be meant."""
    if writer is None or len(names := names_of(writer)) != 1:
        return text
    return re.sub(rf"\b({_TITLES} ){re.escape(MASK)}", lambda match: match[1] + names[0], text)


def names_of(writer: Writer) -> list[str]:
    """Return the writer's name and the representatives', without titles and what follows them."""
    names = unicodedata.normalize("NFC", f"{writer.name}\n{writer.representatives}")
    parts = re.split(r"[\n;,(:]| [-–] | và | tức (?:là )?|<[^<>]*>", names)
    bare = (re.sub(rf"^[\W\d]*(?:{_TITLES} )?|[\W\d]*$", "", part) for part in parts)
    # After a comma may stand a place, such as "xã Tân Phú": it begins with a small letter.
    return [value for at, value in enumerate(bare) if value and (at == 0 or value[0].isupper())]


def _patterns(writer: Writer) -> Iterator[str]:
    street = writer.address.partition(",")[0]
    # A commune or hamlet alone is what most letters are about, and names nobody.
    places = [writer.address] if "," in writer.address else []
    places += [street] if re.search(r"\d.* .* ", street) else []
    places += [it for place in places if (it := _HOUSE.sub("", place)) != place]
    for phrase in (*places, *names_of(writer)):
        if len(words := re.findall(r"[^\W_]+", _folded(phrase))) > 1:
            yield r"(?<![^\W_])" + r"[\W_]*".join(words) + r"(?![^\W_])"
    yield from _house_pattern(writer.address)
    for number in (writer.phone, writer.id_number, *_NUMBER.findall(writer.representatives)):
        figures = re.sub(r"\W", "", _folded(number)).lstrip("0")
        if len(figures) >= SHORTEST_NUMBER:
            yield r"(?:\+?84[ .-]?)?(?:0[ .-]?)*" + r"[\s.()-]{0,2}".join(figures)


def _house_pattern(address: str) -> Iterator[str]:
    """Match `7 Lê Lợi` and `7, đường Lê Lợi`, whichever of them was registered."""
    house = rf"(?:(?:so|nha|sn)\W+)*(\d[\w/]*)\W+(?:{_STREET}\W+)?(\w[^,;]*)"
    if match := re.match(house, _folded(address)):
        street = r"[\W_]*".join(re.findall(r"[^\W_]+", match[2]))
        yield rf"(?<![^\W_])0*{match[1].lstrip('0')}\W+(?:{_STREET}\W+)?{street}(?![^\W_])"


def _without_mail(writer: Writer, text: str) -> str:
    """Mask e-mail addresses, but no link, and no authority's unless it has the writer's name."""
    given = [_folded(name.split()[-1]) for name in names_of(writer)]

    def replace(match: re.Match[str]) -> str:
        if not match[1]:
            return match[0]
        official = match[0].lower().endswith(".gov.vn")
        return match[0] if official and not match[1].lower().startswith(tuple(given)) else MASK

    return _MAIL.sub(replace, text)


def _without_short_name(name: str, text: str) -> str:
    """Mask `L.T. Hoa` and `Lê Hoa` for Lê Thị Hoa, but neither `lễ hoa` nor `Lê Hoa Mai`."""
    words = re.findall(r"\w+", _folded(name))
    if not words[1:]:
        return text
    # Each word of the text must match in one way only, or a repetitive name takes hours.
    first, middle = (
        "|".join(sorted({form for word in part for form in (word, word[0])}))
        for part in (words[:1], words[:-1])
    )
    most = min(len(words) - 2, MOST_MIDDLE_NAMES)
    gap = r"(?:\s+|(?<!\w\w)\.[.\s]*)"
    pattern = rf"\b(?:{first}){gap}(?:(?:{middle}){gap}){{0,{most}}}({words[-1]})\b"
    for match in reversed(list(re.finditer(pattern, _folded(text)))):
        start, end = match.span()
        goes_on = text[end : end + 1] == " " and text[end + 1 : end + 2].isupper()
        if text[start].isupper() and text[match.start(1)].isupper() and not goes_on:
            text = text[:start] + MASK + text[end:]
    return text


def _without_name_parts(name: str, text: str, protected: bool) -> str:
    """Mask `Quang Bảy` for Tạ Quang Bảy, but not in somebody else's `Lê Quang Bảy`."""
    parts = re.findall(r"[^\W\d_]{2,}|[^\W\d_a-z]", name)
    if not parts:
        return text
    word = f"(?:{'|'.join(dict.fromkeys(map(_folded, parts)))})"
    spans: list[tuple[int, int]] = []
    for match in re.finditer(rf"(?<![^\W_]){word}{{1,4}}(?![^\W_])", _folded(text)):
        start, end = match.span()
        if not _is_spelled_as(text[start:end], name):
            continue
        if spans and re.fullmatch(r"[\s_-]+", text[spans[-1][1] : start]):
            start = spans.pop()[0]
        spans.append((start, end))
    for start, end in reversed(spans):
        if _means_writer(text, start, end, parts[-1], protected):
            text = text[:start] + MASK + text[end:]
    return text


def _is_spelled_as(word: str, name: str) -> bool:
    """Accents may be missing or placed otherwise, but `Hóa` is not `Hòa`."""
    own = "".join(part for part in name.split() if _folded(part) in _folded(word))
    marks = set(unicodedata.normalize("NFD", own.lower()))
    return name.isascii() or set(unicodedata.normalize("NFD", word.lower())) <= marks | {"d"}


def _means_writer(text: str, start: int, end: int, given: str, protected: bool) -> bool:
    """Judge a run of the name's parts by the words around it."""
    found = text[start:end]
    before = text[max(0, start - 40) : start]
    previous = "".join(re.findall(r"(\w+) \Z", before))
    following = "".join(re.findall(r"\A (\w+)", text[end : end + 20]))
    has_given = _folded(given) in _folded(found)
    is_several = not found.isalpha()
    if previous.istitle() and _FAMILY_NAME.fullmatch(_folded(previous)):
        return False
    if is_several and has_given and protected:
        return True
    if following.istitle() or _NO_PERSON.fullmatch(previous.lower()):
        return False
    if is_several:
        return protected or (has_given and (found.istitle() or found.isupper()))
    if not protected:
        return False
    if re.search(rf"\b(?:{_TITLES}|(?i:tức|tên|họ|ong|ba|chi)) \Z", before):
        return has_given or not found.islower()
    # A capital at the start of a sentence is no sign of a name.
    ends_other_name = previous.istitle() and re.search(r"[\w,] \w+ \Z", before)
    return not (found.islower() or ends_other_name or _COMPOUND.match(text, start))


def _without_given_name(given: str, text: str) -> str:
    """Mask `bà Hoa`, but not the `ông Lê` that begins somebody else's `ông Lê Văn Tám`."""

    def replace(match: re.Match[str]) -> str:
        same = match[2][0].isupper() and _folded(match[2]) == _folded(given)
        return match[1] + MASK if same and not (match[3] or "").isupper() else match[0]

    title = f"(?:{_TITLES}|{_BARE_TITLES})"
    return re.sub(rf"\b({title} )(?!{_TITLES} )(\w+)(?=(?: (\w))?)", replace, text)


def _without_lone_name(given: str, text: str) -> str:
    """Mask the `Hương` of `do Hương nộp`, but not that of `sông Hương` or `tỉnh Hương Giang`."""
    letters = sorted(unicodedata.normalize("NFD", given.lower()))  # Hòa is also written Hoà

    def replace(result: re.Match[str]) -> str:
        before, word, following = result[1], result[2], result[3] or ""
        same = sorted(unicodedata.normalize("NFD", word.lower())) == letters
        alone = before.islower() and not _NO_PERSON.fullmatch(before) and not following.isupper()
        hidden = same and alone and word.istitle() and _folded(word) == _folded(given)
        return MASK if hidden else word

    pairs = re.finditer(r"\b(?=(\w+)[,:]? (\w+)(?: (\w))?)", text)
    for match in reversed(list(pairs)):
        text = text[: match.start(2)] + replace(match) + text[match.end(2) :]
    return text


def _folded(text: str) -> str:
    """Return small letters without marks, one for each of the text's, so that places agree."""
    composed = unicodedata.normalize("NFC", text)
    return "".join(unicodedata.normalize("NFD", value)[0].lower()[0] for value in composed).replace(
        "đ", "d"
    )
