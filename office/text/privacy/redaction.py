"""A writer's personal details, and how they are masked in a text that is stored unencrypted.

A protected one is a denouncer, whose identity only a clerk with the permit may see.
"""

import re
import unicodedata
from collections.abc import Iterable, Iterator

from msgspec import Struct

from office.text.privacy.mentions import find_mentions
from office.text.privacy.readings import Reading

MASK = "[…]"
_MAIL = re.compile(r"://\S*|(?<![\w.+-])([\w.+-]+)@(?:[\w-]+\.)+[A-Za-z]{2,}")
_HOUSE = re.compile(r"(?i)^(?:(?:số|so|nhà|nha|sn)\W+)+(?=\d.* .* )")
_STREET = "(?:duong|pho|ngo|ngach|hem|kiet|d)"
_COMMUNE = re.compile(r"(?:xa|phuong|thi tran|thi xa|dac khu|huyen|quan|thanh pho|tp|tinh)\b")
_LANE_KIND = "(?:to dan pho|khu pho|duong|pho|ngo|ngach|hem|kiet|thon|xom|ap|ban|lang|buon|tdp|to)"
_LANE = re.compile(rf"(?:(?:so|nha|sn)\W+)*(?:\d[\w/]*\W*)?(?:({_LANE_KIND})\W+(?:so\W+)?)?")
_ADDRESS_PARTS = re.compile(
    r"[,;]| [-–] | (?=(?:x[ãa]|ph[ưu][ờo]ng|th[ịi] tr[ấa]n|huy[ệe]n|qu[ậa]n|t[ỉi]nh|th[ôo]n|x[óo]m"
    r"|[ấa]p|b[ảa]n|bu[ôo]n|t[ổo]|[đd][ưu][ờo]ng|Xã|Thôn|Xóm|Ấp) )"
)
SHORTEST_NUMBER = 6
_TITLES = "(?i:ông|bà|anh|chị|cụ|cô|chú|bác|em|cháu|tên là|tôi là|đ/c|đồng chí)"
_NUMBER = re.compile(r"[0-9](?:[ .-]?[0-9]){8,}")


class Writer(Struct, frozen=True, kw_only=True):
    """The person who wrote or came. `representatives` are those of a group, one a line."""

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

    A word that may be something else stays, since its gap would spell the name.
    Of a `protected` writer, the family name goes even without the given name. So do their street
    and hamlet, in a text that also has their name or numbers.
    """
    text = typed = _without_mail(writer, unicodedata.normalize("NFC", text))
    for pattern in _patterns(writer):
        for match in reversed(list(re.finditer(pattern, _folded(text)))):
            text = text[: match.start()] + MASK + text[match.end() :]
    mentions = find_mentions(names_of(writer), text, protected=protected)
    spans = [(start, end) for start, end, reading, _ in mentions if reading is Reading.NAME]
    if protected and (places := _place_spans(writer, text)):
        # Beside their street, a doubtful word with a capital is no coincidence.
        capitals = [(start, end) for start, end, *_ in mentions if text[start].isupper()]
        spans += [span for span in capitals if not _overlaps(span, (*places, *spans))]
        if spans or text != typed:
            spans += [span for span in places if not _overlaps(span, spans)]
    for start, end in sorted(spans, reverse=True):
        text = text[:start] + MASK + text[end:]
    return text


def doubtful_spans(writer: Writer, text: str) -> list[tuple[int, int]]:
    """Return where a composed (NFC) text may or may not have the writer's name or street.

    The answer tells the name, so only somebody with the permit may learn it.
    """
    mentions = find_mentions(names_of(writer), text, protected=True)
    spans = [(start, end) for start, end, reading, _ in mentions if reading is Reading.DOUBTFUL]
    places = _place_spans(writer, text)
    return sorted([*places, *(span for span in spans if not _overlaps(span, places))])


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
    return [name for at, name in enumerate(bare) if name and (at == 0 or name[0].isupper())]


def _patterns(writer: Writer) -> Iterator[str]:
    """Yield regular expressions that match a writer's address and numbers in a folded text."""
    street = writer.address.partition(",")[0]
    # A commune or hamlet alone is what most letters are about, and names nobody.
    is_exact = "," in writer.address and not _COMMUNE.match(_folded(street).strip())
    places = [writer.address] if is_exact else []
    places += [street] if re.search(r"\d.* .* ", street) else []
    places += [shorter for place in places if (shorter := _HOUSE.sub("", place)) != place]
    for phrase in places:
        if len(words := re.findall(r"[^\W_]+", _folded(phrase))) > 1:
            yield r"(?<![^\W_])" + r"[\W_]*".join(words) + r"(?![^\W_])"
    yield from _house_pattern(writer.address)
    for number in (writer.phone, writer.id_number, *_NUMBER.findall(writer.representatives)):
        figures = re.sub(r"\W", "", _folded(number)).lstrip("0")
        if len(figures) >= SHORTEST_NUMBER:
            yield r"(?:\+?84[ .-]?)?(?:0[ .-]?)*" + r"[\s.()-]{0,2}".join(figures)


def _place_spans(writer: Writer, text: str) -> list[tuple[int, int]]:
    """Return where a text has the writer's street or hamlet, which are smaller than a commune."""
    patterns = []
    for at, part in enumerate(_ADDRESS_PARTS.split(writer.address)):
        lane = _LANE.match(folded := _folded(part).strip())
        kind, name = (lane[1], folded[lane.end() :]) if lane else ("", folded)
        words = re.findall(r"[^\W_]+", name)
        is_lane = kind or (at == 0 and part != writer.address) or re.search(r"\d", part)
        if words and is_lane and not _COMMUNE.match(name) and (kind or len(words) > 1):
            # `thôn Đông` needs its kind, and `Trầm Hương` does not.
            lead = rf"(?:{_LANE_KIND}\W+(?:so\W+)?){'?' if len(words) > 1 else ''}"
            patterns.append(lead + r"[\W_]+".join(words))
    if not patterns:
        return []
    found = re.finditer(rf"(?<![^\W_])(?:{'|'.join(patterns)})(?![^\W_])", _folded(text))
    return [match.span() for match in found]


def _overlaps(span: tuple[int, int], others: Iterable[tuple[int, int]]) -> bool:
    return any(start < span[1] and span[0] < end for start, end in others)


def _house_pattern(address: str) -> Iterator[str]:
    """Yield a pattern for both `7 Lê Lợi` and `7, đường Lê Lợi`, if the address has a house."""
    house = rf"(?:(?:so|nha|sn)\W+)*(\d[\w/]*)\W+(?:{_STREET}\W+)?(\w[^,;]*)"
    if match := re.match(house, _folded(address)):
        street = r"[\W_]*".join(re.findall(r"[^\W_]+", match[2]))
        yield rf"(?<![^\W_])0*{match[1].lstrip('0')}\W+(?:{_STREET}\W+)?{street}(?![^\W_])"


def _without_mail(writer: Writer, text: str) -> str:
    """Mask e-mail addresses, except links and official ones without the writer's name."""
    mailboxes = {box for name in names_of(writer) for box in _mailboxes(name)}

    def replace(match: re.Match[str]) -> str:
        if not match[1]:
            return match[0]
        official = match[0].lower().endswith(".gov.vn")
        is_own = re.sub(r"[\W\d_]", "", match[1].lower().partition(".")[0]) in mailboxes
        is_own = is_own or re.sub(r"[\W\d_]", "", match[1].lower()) in mailboxes
        return match[0] if official and not is_own else MASK

    return _MAIL.sub(replace, text)


def _mailboxes(name: str) -> set[str]:
    """Return the mailbox names that a person may have, such as `hoant`, `nthoa` or `hoanguyen`.

    `congan` is not the mailbox of Công.
    """
    *others, given = _folded(name).split()
    parts = {"".join(others), "".join(others[:1]), "".join(word[0] for word in others)}
    return {box for part in parts for box in (given + part, part + given)}


def _folded(text: str) -> str:
    """Return a text in lower case without accents, letter for letter, so that offsets agree."""
    composed = unicodedata.normalize("NFC", text)
    letters = (unicodedata.normalize("NFD", letter)[0].lower()[0] for letter in composed)
    return "".join(letters).replace("đ", "d")
