"""A writer's personal details, and how they are taken out of a text that is kept in the open."""

import re
import unicodedata
from collections.abc import Iterator

from msgspec import Struct

MASK = "[…]"
_MAIL = re.compile(r"://\S*|(?<![\w.+-])([\w.+-]+)@(?:[\w-]+\.)+[A-Za-z]{2,}")
_HOUSE = re.compile(r"(?i)^(?:(?:số|so|nhà|nha|sn)\W+)+(?=\d.* .* )")
SHORTEST_NUMBER = 6
_TITLES = "(?i:ông|bà|anh|chị|cụ|cô|chú|bác|em|cháu|tên là|tôi là|đ/c|đồng chí)"
_NO_PERSON = re.compile("xã|phường|thôn|bản|tỉnh|đường|sông|núi|cầu|chợ|miền|phía|tháng|thứ")
_NUMBER = re.compile(r"[0-9](?:[ .-]?[0-9]){8,}")


class Writer(Struct, frozen=True, kw_only=True):
    """Who wrote or came. `representatives` are those of a group, one a line."""

    name: str = ""
    address: str = ""
    phone: str = ""
    id_number: str = ""
    representatives: str = ""

    def __repr__(self) -> str:
        return "Writer(…)"  # no traceback or log gets the values


FIELDS = Writer.__struct_fields__


def masked(writer: Writer, text: str) -> str:
    """Return a text without the writer's names, numbers and address, however they are accented."""
    text = _without_mail(writer, unicodedata.normalize("NFC", text))
    for pattern in _patterns(writer):
        for found in reversed(list(re.finditer(pattern, _folded(text)))):
            text = text[: found.start()] + MASK + text[found.end() :]
    for name in names_of(writer):
        text = _without_given_name(name.split()[-1], _without_short_name(name, text))
        text = _without_lone_name(name.split()[-1], text)
    return text


def named(writer: Writer | None, text: str) -> str:
    """Return `ông […]` with the name again, where only one person can be meant."""
    if writer is None or len(names := names_of(writer)) != 1:
        return text
    return re.sub(rf"\b({_TITLES} ){re.escape(MASK)}", lambda it: it[1] + names[0], text)


def names_of(writer: Writer) -> list[str]:
    """Return the writer's name and the representatives', without titles and what follows them."""
    parts = re.split(r"[\n;,(:]| [-–] | và ", f"{writer.name}\n{writer.representatives}")
    bare = (re.sub(rf"^[\W\d]*(?:{_TITLES} )?|[\W\d]*$", "", it) for it in parts)
    # After a comma may stand a place, such as "xã Tân Phú": it begins with a small letter.
    return [it for at, it in enumerate(bare) if it and (at == 0 or it[0].isupper())]


def _patterns(writer: Writer) -> Iterator[str]:
    street = writer.address.partition(",")[0]
    # A commune or hamlet alone is what most letters are about, and names nobody.
    places = [writer.address] if "," in writer.address else []
    places += [street] if re.search(r"\d.* .* ", street) else []
    places += [it for one in places if (it := _HOUSE.sub("", one)) != one]
    for phrase in (*places, *names_of(writer)):
        if len(words := re.findall(r"\w+", _folded(phrase))) > 1:
            yield r"(?<![^\W_])" + r"[\W_]*".join(words) + r"(?![^\W_])"
    for number in (writer.phone, writer.id_number, *_NUMBER.findall(writer.representatives)):
        figures = re.sub(r"\W", "", _folded(number)).lstrip("0")
        if len(figures) >= SHORTEST_NUMBER:
            yield r"(?:\+?84[ .-]?)?(?:0[ .-]?)*" + r"[\s.()-]{0,2}".join(figures)


def _without_mail(writer: Writer, text: str) -> str:
    """Mask e-mail addresses, but no link, and no authority's unless it has the writer's name."""
    given = [_folded(it.split()[-1]) for it in names_of(writer)]

    def replace(found: re.Match[str]) -> str:
        if not found[1]:
            return found[0]
        official = found[0].lower().endswith(".gov.vn")
        return found[0] if official and not found[1].lower().startswith(tuple(given)) else MASK

    return _MAIL.sub(replace, text)


def _without_short_name(name: str, text: str) -> str:
    """Mask `L.T. Hoa` and `Lê Hoa` for Lê Thị Hoa, but neither `lễ hoa` nor `Lê Hoa Mai`."""
    words = re.findall(r"\w+", _folded(name))
    if not words[1:]:
        return text
    first, *middle = (rf"(?:{it}\s+|{it[0]}[.\s]+)" for it in words[:-1])
    pattern = rf"\b{first}{''.join(f'{it}?' for it in middle)}({words[-1]})\b"
    for found in reversed(list(re.finditer(pattern, _folded(text)))):
        start, end = found.span()
        goes_on = text[end : end + 1] == " " and text[end + 1 : end + 2].isupper()
        if text[start].isupper() and text[found.start(1)].isupper() and not goes_on:
            text = text[:start] + MASK + text[end:]
    return text


def _without_given_name(given: str, text: str) -> str:
    """Mask `bà Hoa`, but not the `ông Lê` that begins somebody else's `ông Lê Văn Tám`."""

    def replace(found: re.Match[str]) -> str:
        same = found[2][0].isupper() and _folded(found[2]) == _folded(given)
        return found[1] + MASK if same and not (found[3] or "").isupper() else found[0]

    return re.sub(rf"\b({_TITLES} )(?!{_TITLES} )(\w+)(?=(?: (\w))?)", replace, text)


def _without_lone_name(given: str, text: str) -> str:
    """Mask the `Hương` of `do Hương nộp`, but not that of `sông Hương` or `tỉnh Hương Giang`."""
    letters = sorted(unicodedata.normalize("NFD", given.lower()))  # Hòa is also written Hoà

    def replace(found: re.Match[str]) -> str:
        before, word, following = found[1], found[2], found[3] or ""
        same = sorted(unicodedata.normalize("NFD", word.lower())) == letters
        alone = before.islower() and not _NO_PERSON.fullmatch(before) and not following.isupper()
        hidden = same and alone and word.istitle() and _folded(word) == _folded(given)
        return MASK if hidden else word

    pairs = re.finditer(r"\b(?=(\w+)[,:]? (\w+)(?: (\w))?)", text)
    for found in reversed(list(pairs)):
        text = text[: found.start(2)] + replace(found) + text[found.end(2) :]
    return text


def _folded(text: str) -> str:
    """Return small letters without marks, one for each of the text's, so that places agree."""
    composed = unicodedata.normalize("NFC", text)
    return "".join(unicodedata.normalize("NFD", it)[0].lower()[0] for it in composed).replace(
        "đ", "d"
    )
