"""Finds a paragraph's key, its id in the paper, again after the Word file was edited.

A hidden bookmark spans each keyed paragraph. Bookmark names are too short for keys, so the file
also lists the keys in order, each with a checksum of its text. The list also holds the file's
`Origin`, which names the paper that it was made from.
"""

import re
import zlib
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from typing import NamedTuple
from xml.etree.ElementTree import Element
from xml.sax.saxutils import quoteattr

import msgspec

from office.kit.fonts import clean_for_print
from office.kit.tabular.formats.package import Package
from office.text.official.document import Origin, Paragraph

_BOOKMARK = re.compile(r"_nt(\d{1,6})")  # not LibreOffice's "_nt7 Copy 1"


class KeyEntry(NamedTuple):
    key: str
    checksum: str


def checksum(text: str) -> str:
    return f"{zlib.crc32(' '.join(clean_for_print(text).split()).encode()):08x}"


def bookmarked(runs: str, number: int) -> str:
    start = f'<w:bookmarkStart w:id="{number}" w:name="_nt{number}"/>'
    return f'{start}{runs}<w:bookmarkEnd w:id="{number}"/>'


def listed(keyed: Sequence[Paragraph], origin: Origin | None) -> bytes:
    keys = "".join(
        f'<key name={quoteattr(paragraph.key)} sum="{checksum(paragraph.text)}"/>'
        for paragraph in keyed
    )
    source = f" origin={quoteattr(msgspec.json.encode(origin).decode())}" if origin else ""
    return f'<keys xmlns="urn:nghitruong:keys"{source}>{keys}</keys>'.encode()


def listed_in(package: Package) -> list[KeyEntry]:
    """Return the keys that a file lists, in order. A file that is not ours has none."""
    root = _list_in(package)
    entries = () if root is None else root
    return [KeyEntry(element.get("name", ""), element.get("sum", "")) for element in entries]


def origin_in(package: Package) -> Origin | None:
    """Return what a file remembers of its paper, or None if that is missing or damaged."""
    root = _list_in(package)
    try:
        return None if root is None else msgspec.json.decode(root.get("origin", ""), type=Origin)
    except msgspec.DecodeError:
        return None


def _list_in(package: Package) -> Element | None:
    for link in package.links(package.main_part()).values():
        if link.kind == "customXml" and link.part in package:
            root = package.tree(link.part)
            if root.tag == "keys":
                return root
    return None


def bookmarks_in(body: Element) -> dict[Element, Counter[int]]:
    """Return for each paragraph the bookmarks that touch it, with the letters that they span."""
    result: dict[Element, Counter[int]] = defaultdict(Counter)
    spanning: dict[str, int] = {}
    paragraph = body
    for element in _walk_undeleted(body):
        if element.tag == "p":
            paragraph = element
        elif element.tag == "bookmarkEnd":
            spanning.pop(element.get("id", ""), None)
        elif element.tag == "t":
            # Only a broken file has more than a few open at once.
            for number, _ in zip(reversed(spanning.values()), range(8), strict=False):
                result[paragraph][number] += len((element.text or "").strip())
        elif element.tag == "bookmarkStart" and (
            name := _BOOKMARK.fullmatch(element.get("name", ""))
        ):
            spanning[element.get("id", "")] = int(name[1])
            result[paragraph][int(name[1])] += 0
    return result


def _walk_undeleted(parent: Element, gone: bool = False) -> Iterator[Element]:
    for element in parent:
        if not (gone and element.tag == "t"):
            yield element
        yield from _walk_undeleted(element, gone or element.tag in {"del", "moveFrom"})


def keys_of(
    texts: Sequence[str], marks: Sequence[Counter[int]], keys: Sequence[KeyEntry]
) -> list[str]:
    """Return each paragraph's key, or "" if it has none.

    `marks` has the bookmarks that touch each paragraph. After a split or a merge, the first part
    decides.
    """
    numbers: dict[int, int] = {}  # by the paragraph's place
    taken: set[str] = set()
    for place, number in _claims([checksum(text) for text in texts], marks, keys, numbers):
        if place not in numbers and number < len(keys) and keys[number].key not in taken:
            numbers[place] = number
            taken.add(keys[number].key)
    return [keys[numbers[place]].key if place in numbers else "" for place in range(len(texts))]


def _claims(
    sums: list[str], marks: Sequence[Counter[int]], keys: Sequence[KeyEntry], given: dict[int, int]
) -> Iterator[tuple[int, int]]:
    """Yield pairs of a paragraph's position and the number of a key that may be its own.

    The surest come first. `sums` are the paragraphs' checksums. The caller fills `given` with the
    pairs that it accepts, and later guesses rely on those.
    """
    touched = [
        (at, value) for at, found in enumerate(marks) for value in found if value < len(keys)
    ]
    yield from ((at, value) for at, value in touched if keys[value].checksum == sums[at])
    yield from ((at, value) for at, value in touched if marks[at][value])
    free, used = defaultdict[str, list[int]](list), set(given.values())
    for number in reversed(range(len(keys))):
        free[keys[number].checksum] += [] if number in used else [number]
    for at, text_sum in enumerate(sums):  # moved without its bookmark
        if at not in given and free[text_sum]:
            yield at, free[text_sum].pop()
    for at in range(len(sums)):  # typed over, between the same neighbours
        before = given.get(at - 1, -2) if at else -1
        after = given.get(at + 1) if at + 1 < len(sums) else len(keys)
        if after == before + 2 > 0:
            yield at, before + 1
    yield from touched
