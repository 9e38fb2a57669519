"""A text as a list of keyed fragments, and the numbering of its articles, clauses and points.

Each of those is a unit (of level 1, 2 or 3), and its mark is the number that it begins with.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby, pairwise
from string import ascii_lowercase
from typing import NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from office.kit.old_fonts.encodings import to_nfc
from office.sessions.documents.compare.clauses import MARKS, Place
from office.sessions.documents.compare.quotations import quoted_positions
from office.text.official.document import Block, Paragraph, Picture, Style, Table

LETTERS = "abcdđeghiklmnopqrstuvxy"
UNIT_NAMES = "Điều", "khoản", "điểm"
BASIS = re.compile(r"Căn cứ |Xét |Theo đề nghị |Thực hiện ")
ENACTED = re.compile(r"Nghị quyết này (?:đã )?được (?:Hội đồng nhân dân|HĐND).*?thông qua")
_CHAPTER = re.compile(r"Chương [IVXL\d]+\b|Mục \d+\.|Phụ lục\b")


class Fragment(Struct, frozen=True):
    """A paragraph, table or picture. Its key stays the same whatever becomes of its number."""

    key: str
    block: Block
    annex: bool = False  # it follows the signature

    @property
    def text(self) -> str:
        """The fragment as it is typed; a table has a row a line."""
        if isinstance(self.block, Table):
            rows = (self.block.heads, *self.block.rows)
            return "\n".join(f"| {' | '.join(row)} |" for row in rows if row)
        return self.block.description if isinstance(self.block, Picture) else self.block.text

    def saying(self, text: str) -> Fragment:
        """Return the fragment with another text, in the same style."""
        if isinstance(self.block, Paragraph):
            return replace(self, block=paragraph(text, self.block))
        return replace(self, block=parse_blocks(text)[0])


class Unit(NamedTuple):
    """Where a fragment stands. `level` is 0 unless it begins an article, a clause or a point."""

    place: Place
    level: int
    parent: str  # the key of the fragment that begins the unit above


def tidy(text: str) -> str:
    """Return text in composed Unicode, on one line and with single spaces."""
    return " ".join(to_nfc(text.replace("\0", "")).split())


def paragraph(text: str, like: Paragraph | None = None) -> Paragraph:
    """Return a paragraph styled as the decree requires, or like the one that it replaces."""
    style = like.style if like and like.style is not Style.BODY else Style.BODY
    if article := MARKS[0].match(text):
        if len(text) < 160 and not text.endswith((".", ":", ";")):
            return Paragraph(text, Style.HEADING)
        return Paragraph(text, bold=(article[0].strip(),))
    if style is Style.BODY and (text.isupper() or _CHAPTER.fullmatch(text)):
        style = Style.PART if re.match(r"[IVX]+\. ", text) else Style.CENTRED
    return Paragraph(
        text, style, tuple(value for value in (like.bold if like else ()) if value in text)
    )


def parse_blocks(text: str) -> list[Block]:
    """Parse typed text, a paragraph on each line. Lines that begin with `|` are table rows."""
    blocks: list[Block] = []
    lines = filter(None, map(tidy, text.splitlines()))
    for is_table, run in groupby(lines, lambda line: line.startswith("|")):
        run_lines = list(run)
        blocks += [_table(run_lines)] if is_table else map(paragraph, run_lines)
    return blocks


def _table(lines: Iterable[str]) -> Table:
    rows = [[cell.strip() for cell in line[1:].removesuffix("|").split("|")] for line in lines]
    width = max(map(len, rows))
    heads, *others = ((*row, *[""] * (width - len(row))) for row in rows)
    return Table(heads, tuple(others))


def rewritten(fragment: Fragment, text: str, stem: str) -> list[Fragment]:
    """Return the fragments that replace a fragment which gets a new text.

    One keeps its key. The keys of further ones begin with `stem`.
    """
    fragments = [
        Fragment(f"{stem}-{at}", block, fragment.annex)
        for at, block in enumerate(parse_blocks(text))
    ]
    if not fragments:
        return []
    same = next((at for at, entry in enumerate(fragments) if entry.text == fragment.text), None)
    if same is not None:
        fragments[same] = fragment
    elif isinstance(fragments[0].block, Paragraph) and isinstance(fragment.block, Paragraph):
        fragments[0] = fragment.saying(fragments[0].text)
    else:
        fragments[0] = replace(fragments[0], key=fragment.key)
    return fragments


def mark_in(text: str) -> tuple[int, re.Match[str] | None]:
    """Return the level of the number that a paragraph begins with, and that number."""
    result = ((level, mark.match(text)) for level, mark in enumerate(MARKS, 1))
    return next((both for both in result if both[1]), (0, None))


def units_of(fragments: Sequence[Fragment]) -> dict[str, Unit]:
    """Return where each fragment stands, by key. Text quoted from another act begins no unit."""
    result, place, heads = {}, Place(), ["", "", "", ""]
    quotations = quoted_positions([fragment.text for fragment in fragments])
    for position, fragment in enumerate(fragments):
        quoted = position in quotations
        level, mark = (0, None) if quoted or fragment.text[:1] == "|" else mark_in(fragment.text)
        if mark and (level == 1 or place.level):
            place = below(place, level, mark[1])
            heads[level:] = [fragment.key] * (4 - level)
        else:
            level = 0
            if not quoted and _is_outside(fragment):
                place, heads = Place(), [fragment.key if fragment.annex else heads[0]] * 4
        result[fragment.key] = Unit(place, level, heads[level - 1] if level else "")
    return result


def below(place: Place, level: int, number: str) -> Place:
    """Return the place with this number at a level, under the same units as another."""
    return Place(*[*place[: level - 1], number])


def _is_outside(fragment: Fragment) -> bool:
    """Return whether a fragment belongs to no article: a heading, or the enacting clause."""
    centred = isinstance(fragment.block, Paragraph) and fragment.block.style is Style.CENTRED
    return centred or bool(_CHAPTER.match(fragment.text) or ENACTED.match(fragment.text))


def renumber_fragments(before: Sequence[Fragment], after: Sequence[Fragment]) -> list[Fragment]:
    """Renumber the units among which one was added or removed, if they were in order before."""
    was, now = _sibling_numbers(before), _sibling_numbers(after)
    numbers: dict[str, str] = {}
    for (parent, level), row in now.items():
        old, wanted = was.get((parent, level), {}), _number_sequence(level, len(row))
        in_order = list(old.values()) == _number_sequence(level, len(old))
        # An inserted number such as "2a" shifts no other.
        plain = all(value.isdecimal() or len(value) == 1 for value in row.values())
        if old and list(old) != list(row) and in_order and plain and len(wanted) == len(row):
            numbers |= dict(zip(row, wanted, strict=True))
    return [
        _numbered(fragment, numbers[fragment.key]) if fragment.key in numbers else fragment
        for fragment in after
    ]


def misnumbered(fragments: Sequence[Fragment]) -> Iterator[tuple[str, str]]:
    """Yield the key and the name, such as "khoản 3", of each unit whose number is out of order.

    Clauses and points may begin again after a paragraph without a number, which may be a heading.
    """
    units = units_of(fragments)
    after_text = {key for before, key in pairwise(units) if not units[before].level}
    for (_, level), row in _sibling_numbers(fragments).items():
        [first], before = _number_sequence(level, 1), ""
        for key, number in row.items():
            begins = number == first and (not before or (level > 1 and key in after_text))
            if not (begins or (before and _follows(before, number))):
                yield key, f"{UNIT_NAMES[level - 1]} {number}"
            before = number


def _follows(before: str, number: str) -> bool:
    """Return whether a number may come after another: 3 or an inserted 2a after 2, đ after d."""
    (stem, inserted), (earlier, last_inserted) = _split_number(number), _split_number(before)
    if stem == earlier:
        return _is_next(last_inserted, inserted)
    return not inserted and _is_next(earlier, stem)


def _split_number(number: str) -> tuple[str, str]:
    """Split "2a" or "b1" into the number and the mark of an insertion after it."""
    stem = re.findall(r"\d+|.", number)[0]
    return stem, number.removeprefix(stem)


def _is_next(before: str, number: str) -> bool:
    """Return whether a figure or letter comes right after another, or first if there is none."""
    if not (before and number):
        return number in ("1", "a")
    if number.isdecimal():
        return int(number) == int(before) + 1
    return before + number in LETTERS or before + number in ascii_lowercase


def _sibling_numbers(fragments: Sequence[Fragment]) -> dict[tuple[str, int], dict[str, str]]:
    rows: dict[tuple[str, int], dict[str, str]] = defaultdict(dict)
    for key, unit in units_of(fragments).items():
        if unit.level:
            rows[unit.parent, unit.level][key] = unit.place.own
    return rows


def _number_sequence(level: int, count: int) -> list[str]:
    """Return the first `count` numbers of a level: letters for points, else 1, 2, 3."""
    return list(LETTERS[:count]) if level == len(MARKS) else [str(n + 1) for n in range(count)]


def _numbered(fragment: Fragment, number: str) -> Fragment:
    """Return a fragment with another number at its start."""
    _, mark = mark_in(fragment.text)
    if mark is None or mark[1] == number:
        return fragment
    return fragment.saying(fragment.text[: mark.start(1)] + number + fragment.text[mark.end(1) :])


def citing(before: Sequence[Fragment], after: Sequence[Fragment]) -> Iterator[Fragment]:
    """Yield the fragments of `after` that may cite a unit which is gone or has another number."""
    was, now = units_of(before), units_of(after)
    moved = {
        f"{UNIT_NAMES[unit.level - 1]} {unit.place.own}"
        for key, unit in was.items()
        if unit.level and (key not in now or now[key].place.own != unit.place.own)
    }
    cited = re.compile(rf"\b({'|'.join(sorted(moved))})\b(?!\.\d)", re.IGNORECASE)
    for fragment in after if moved else ():
        _, mark = mark_in(fragment.text)
        if cited.search(fragment.text, mark.end() if mark else 0):
            yield fragment
